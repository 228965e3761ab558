#pragma once
/// HTTP requests by the host's own libcurl, which is loaded when it is first needed: the program starts without one, is not larger for
/// it, and TLS, its trusted certificates and its security updates are those of the host.
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/// Loads libcurl. Null when it is there, else what the loader said. To be called before anything else here.
const char *_Nullable ccurl_load(void);

/// How to install libcurl, for who has none.
#define CCURL_ADVICE \
  "install it: the package is libcurl4 on Debian and Ubuntu, libcurl on Fedora and RHEL, libcurl4 on SUSE"

typedef struct ccurl_handle ccurl_handle;

/// Takes one request at a time, and keeps its connection between them. Null when memory is short.
ccurl_handle *_Nullable ccurl_open(void);
void ccurl_close(ccurl_handle *_Nonnull handle);

/// How to reach a server that does not only want to be asked. All zero: directly, or as the environment's proxy variables say.
typedef struct ccurl_route {
  /// A client certificate and its key, as files in PEM.
  const char *_Nullable certificate;
  const char *_Nullable key;
  /// `::HOST:PORT` to connect to instead of those of the URL, whose host is what the server's certificate must name.
  const char *_Nullable connect_to;
  /// A proxy's address, whatever the environment says.
  const char *_Nullable proxy;
  /// Takes any certificate of the server.
  bool insecure;
  /// Takes a trusted certificate whatever names it has.
  bool any_name;
} ccurl_route;

typedef struct ccurl_request {
  /// http or https. Redirects are followed, but never from https to http.
  const char *_Nonnull url;
  /// `Name: value`, ended by null. Credentials are not sent on to another host.
  char *_Nullable const *_Nonnull headers;
  /// Null: GET, or HEAD, which asks for the headers alone.
  const char *_Nullable method;
  bool head;
  const void *_Nullable body;
  int64_t body_size;
  /// `NAME:PASSWORD`, never sent on to another host.
  const char *_Nullable login;
  /// `aws:amz:REGION:SERVICE`: signs the request with the login instead, as AWS wants it.
  const char *_Nullable signature;
  /// Asks for what follows the first `offset` bytes.
  int64_t offset;
  /// A file of trusted certificates in PEM instead of the host's.
  const char *_Nullable certificates;
  ccurl_route route;
  /// Seconds until a connection must stand, and for which a transfer may bring nothing; the latter 0 for as long as it likes.
  long connect_seconds;
  long stall_seconds;
  void *_Nullable context;
  /// Both take all bytes and answer true, or answer false to end the request. Each header comes as a line, status lines too.
  bool (*_Nonnull on_header)(const char *_Nonnull bytes, size_t count, void *_Nullable context);
  bool (*_Nonnull on_body)(const char *_Nonnull bytes, size_t count, void *_Nullable context);
} ccurl_request;

/// What came of a request that got no whole answer, from libcurl's own code.
typedef enum ccurl_outcome {
  CCURL_DONE = 0,
  /// Ended by one of the callbacks.
  CCURL_ENDED,
  /// May work when tried again: no name, no connection, a time limit, a connection that was cut.
  CCURL_TRANSIENT,
  /// Will not: a malformed address, a certificate that is not trusted, redirects without end.
  CCURL_PERMANENT,
} ccurl_outcome;

/// Blocks until the answer is complete.
ccurl_outcome ccurl_perform(ccurl_handle *_Nonnull handle, const ccurl_request *_Nonnull request);
/// The certificate that a server shows, in PEM, verified unless the route is insecure; null if there is none. Valid until the next request.
const char *_Nullable ccurl_server_certificate(ccurl_handle *_Nonnull handle, const ccurl_request *_Nonnull request);
/// libcurl's words for what went wrong with the last request.
const char *_Nonnull ccurl_error(const ccurl_handle *_Nonnull handle);

/// The context of the last request.
void *_Nullable ccurl_context(const ccurl_handle *_Nonnull handle);

/// Many requests at once on one thread, which alone may call what follows. Connections are kept between requests.
typedef struct ccurl_loop ccurl_loop;

ccurl_loop *_Nullable ccurl_loop_open(void);
/// Only once all requests have ended.
void ccurl_loop_close(ccurl_loop *_Nonnull loop);

/// Begins a request; nothing of it need last but its context. Callbacks come from within `ccurl_loop_wait`.
void ccurl_loop_start(ccurl_loop *_Nonnull loop, ccurl_handle *_Nonnull handle, const ccurl_request *_Nonnull request);
/// Ends a request that is not complete; no callback follows.
void ccurl_loop_stop(ccurl_loop *_Nonnull loop, ccurl_handle *_Nonnull handle);
/// Holds back the body, or lets it come again. Also within callbacks.
void ccurl_pause(ccurl_handle *_Nonnull handle, bool pause);

/// Works until a request is complete, which it returns, or until `wake` can be read or `timeout_ms` have passed: then it returns null.
ccurl_handle *_Nullable ccurl_loop_wait(ccurl_loop *_Nonnull loop, int wake, int timeout_ms, ccurl_outcome *_Nonnull outcome);
