#include "CCurl.h"

#include <curl/curl.h>
#include <dlfcn.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/// The headers' macros would check the arguments of functions that are called by pointer here.
#undef curl_easy_setopt
#undef curl_easy_getinfo

static struct {
  CURLcode (*global_init)(long);
  CURL *(*easy_init)(void);
  void (*easy_cleanup)(CURL *);
  void (*easy_reset)(CURL *);
  CURLcode (*easy_setopt)(CURL *, CURLoption, ...);
  CURLcode (*easy_perform)(CURL *);
  const char *(*easy_strerror)(CURLcode);
  CURLcode (*easy_getinfo)(CURL *, CURLINFO, ...);
  CURLcode (*easy_pause)(CURL *, int);
  struct curl_slist *(*slist_append)(struct curl_slist *, const char *);
  void (*slist_free_all)(struct curl_slist *);
  CURLM *(*multi_init)(void);
  CURLMcode (*multi_cleanup)(CURLM *);
  CURLMcode (*multi_add_handle)(CURLM *, CURL *);
  CURLMcode (*multi_remove_handle)(CURLM *, CURL *);
  CURLMcode (*multi_perform)(CURLM *, int *);
  CURLMcode (*multi_wait)(CURLM *, struct curl_waitfd *, unsigned, int, int *);
  CURLMsg *(*multi_info_read)(CURLM *, int *);
} api;

static char problem[256];

static void load(void) {
  // Debian and its kin have both; the second one comes with git.
  void *library = dlopen("libcurl.so.4", RTLD_NOW);
  if (!library) {
    strncpy(problem, dlerror(), sizeof problem - 1);
    library = dlopen("libcurl-gnutls.so.4", RTLD_NOW);
  }
  if (!library) return;
  const struct { const char *name; void *function; } symbols[] = {
    {"curl_global_init", &api.global_init}, {"curl_easy_init", &api.easy_init},
    {"curl_easy_cleanup", &api.easy_cleanup}, {"curl_easy_reset", &api.easy_reset},
    {"curl_easy_setopt", &api.easy_setopt}, {"curl_easy_perform", &api.easy_perform},
    {"curl_easy_strerror", &api.easy_strerror}, {"curl_easy_getinfo", &api.easy_getinfo},
    {"curl_easy_pause", &api.easy_pause}, {"curl_slist_append", &api.slist_append},
    {"curl_slist_free_all", &api.slist_free_all}, {"curl_multi_init", &api.multi_init},
    {"curl_multi_cleanup", &api.multi_cleanup}, {"curl_multi_add_handle", &api.multi_add_handle},
    {"curl_multi_remove_handle", &api.multi_remove_handle}, {"curl_multi_perform", &api.multi_perform},
    {"curl_multi_wait", &api.multi_wait}, {"curl_multi_info_read", &api.multi_info_read},
  };
  problem[0] = 0;
  for (size_t i = 0; i < sizeof symbols / sizeof *symbols; i++) {
    void *found = dlsym(library, symbols[i].name);
    if (!found) {
      strncpy(problem, dlerror(), sizeof problem - 1);
      return;
    }
    memcpy(symbols[i].function, &found, sizeof found);
  }
  if (api.global_init(CURL_GLOBAL_DEFAULT)) strcpy(problem, "libcurl could not be set up");
}

const char *ccurl_load(void) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, load);
  return problem[0] ? problem : NULL;
}

struct ccurl_handle {
  CURL *curl;
  /// Of its pointers only those of the callbacks are valid once a request has begun.
  ccurl_request request;
  struct curl_slist *headers;
  struct curl_slist *connect_to;
  char error[CURL_ERROR_SIZE];
};

ccurl_handle *ccurl_open(void) {
  ccurl_handle *handle = calloc(1, sizeof *handle);
  if (handle && !(handle->curl = api.easy_init())) {
    free(handle);
    return NULL;
  }
  return handle;
}

void ccurl_close(ccurl_handle *handle) {
  api.easy_cleanup(handle->curl);
  free(handle);
}

const char *ccurl_error(const ccurl_handle *handle) { return handle->error; }
void *ccurl_context(const ccurl_handle *handle) { return handle->request.context; }

static size_t header(char *bytes, size_t size, size_t count, void *handle) {
  const ccurl_request *r = &((ccurl_handle *)handle)->request;
  return r->on_header(bytes, size * count, r->context) ? size * count : 0;
}

static size_t body(char *bytes, size_t size, size_t count, void *handle) {
  const ccurl_request *r = &((ccurl_handle *)handle)->request;
  return r->on_body(bytes, size * count, r->context) ? size * count : 0;
}

static ccurl_outcome outcome(CURLcode code) {
  switch (code) {
    case CURLE_OK: return CCURL_DONE;
    case CURLE_WRITE_ERROR: return CCURL_ENDED;
    case CURLE_COULDNT_RESOLVE_PROXY:
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_CONNECT:
    case CURLE_OPERATION_TIMEDOUT:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_GOT_NOTHING:
    case CURLE_SEND_ERROR:
    case CURLE_RECV_ERROR:
    case CURLE_PARTIAL_FILE:
    case CURLE_HTTP2:
    case CURLE_HTTP2_STREAM:
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_PROXY: return CCURL_TRANSIENT;
    default: return CCURL_PERMANENT;
  }
}

static void prepare_route(ccurl_handle *handle, const ccurl_route *route) {
  CURL *curl = handle->curl;
  if (route->certificate) api.easy_setopt(curl, CURLOPT_SSLCERT, route->certificate);
  if (route->key) api.easy_setopt(curl, CURLOPT_SSLKEY, route->key);
  if (route->connect_to) handle->connect_to = api.slist_append(NULL, route->connect_to);
  api.easy_setopt(curl, CURLOPT_CONNECT_TO, handle->connect_to);
  if (route->proxy) {
    api.easy_setopt(curl, CURLOPT_PROXY, route->proxy);
    api.easy_setopt(curl, CURLOPT_NOPROXY, "");
  }
  api.easy_setopt(curl, CURLOPT_SSL_VERIFYPEER, (long)!route->insecure);
  api.easy_setopt(curl, CURLOPT_SSL_VERIFYHOST, route->insecure || route->any_name ? 0L : 2L);
}

/// Gives libcurl a request; it copies every text but the lists.
static void prepare(ccurl_handle *handle, const ccurl_request *request) {
  CURL *curl = handle->curl;
  api.easy_reset(curl);
  handle->request = *request;
  handle->error[0] = 0;
  for (char *const *line = request->headers; *line; line++) handle->headers = api.slist_append(handle->headers, *line);
  bool secure = !strncmp(request->url, "https:", 6);
  api.easy_setopt(curl, CURLOPT_PRIVATE, handle);
  api.easy_setopt(curl, CURLOPT_ERRORBUFFER, handle->error);
  api.easy_setopt(curl, CURLOPT_URL, request->url);
  api.easy_setopt(curl, CURLOPT_HTTPHEADER, handle->headers);
  api.easy_setopt(curl, CURLOPT_NOBODY, (long)request->head);
  if (request->body) {
    api.easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)request->body_size);
    api.easy_setopt(curl, CURLOPT_COPYPOSTFIELDS, request->body);
  }
  if (request->login) api.easy_setopt(curl, CURLOPT_USERPWD, request->login);
  if (request->signature) api.easy_setopt(curl, CURLOPT_AWS_SIGV4, request->signature);
  if (request->method) api.easy_setopt(curl, CURLOPT_CUSTOMREQUEST, request->method);
  api.easy_setopt(curl, CURLOPT_USERAGENT, "easel");
  api.easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  api.easy_setopt(curl, CURLOPT_FOLLOWLOCATION, 1L);
  api.easy_setopt(curl, CURLOPT_MAXREDIRS, 10L);
  // The newer options take words, but libcurl before 7.85 has only these.
  _Pragma("clang diagnostic push") _Pragma("clang diagnostic ignored \"-Wdeprecated-declarations\"")
  api.easy_setopt(curl, CURLOPT_PROTOCOLS, (long)(CURLPROTO_HTTP | CURLPROTO_HTTPS));
  api.easy_setopt(curl, CURLOPT_REDIR_PROTOCOLS, (long)(secure ? CURLPROTO_HTTPS : CURLPROTO_HTTP | CURLPROTO_HTTPS));
  _Pragma("clang diagnostic pop")
  api.easy_setopt(curl, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
  api.easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, request->connect_seconds);
  api.easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
  api.easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, request->stall_seconds);
  // Where nothing may come for long, the kernel asks whether the server is still there.
  api.easy_setopt(curl, CURLOPT_TCP_KEEPALIVE, 1L);
  api.easy_setopt(curl, CURLOPT_TCP_KEEPIDLE, 30L);
  api.easy_setopt(curl, CURLOPT_TCP_KEEPINTVL, 5L);
  api.easy_setopt(curl, CURLOPT_BUFFERSIZE, 256L << 10);
  // Not CURLOPT_RESUME_FROM: that fails where a server sends the whole file again.
  char range[32];
  snprintf(range, sizeof range, "%lld-", (long long)request->offset);
  if (request->offset > 0) api.easy_setopt(curl, CURLOPT_RANGE, range);
  if (request->certificates) {
    api.easy_setopt(curl, CURLOPT_CAINFO, request->certificates);
    api.easy_setopt(curl, CURLOPT_CAPATH, NULL);
  }
  prepare_route(handle, &request->route);
  api.easy_setopt(curl, CURLOPT_HEADERFUNCTION, header);
  api.easy_setopt(curl, CURLOPT_HEADERDATA, handle);
  api.easy_setopt(curl, CURLOPT_WRITEFUNCTION, body);
  api.easy_setopt(curl, CURLOPT_WRITEDATA, handle);
}

/// Frees what a request needed.
static void release(ccurl_handle *handle) {
  api.easy_setopt(handle->curl, CURLOPT_HTTPHEADER, NULL);
  api.easy_setopt(handle->curl, CURLOPT_CONNECT_TO, NULL);
  api.slist_free_all(handle->headers);
  api.slist_free_all(handle->connect_to);
  handle->headers = handle->connect_to = NULL;
}

static ccurl_outcome finish(ccurl_handle *handle, CURLcode code) {
  if (code && !handle->error[0]) strncpy(handle->error, api.easy_strerror(code), sizeof handle->error - 1);
  release(handle);
  return outcome(code);
}

ccurl_outcome ccurl_perform(ccurl_handle *handle, const ccurl_request *request) {
  prepare(handle, request);
  return finish(handle, api.easy_perform(handle->curl));
}

const char *ccurl_server_certificate(ccurl_handle *handle, const ccurl_request *request) {
  CURL *curl = handle->curl;
  prepare(handle, request);
  api.easy_setopt(curl, CURLOPT_CERTINFO, 1L);
  api.easy_setopt(curl, CURLOPT_CONNECT_ONLY, 1L);
  struct curl_certinfo *chain = NULL;
  if (finish(handle, api.easy_perform(curl)) || api.easy_getinfo(curl, CURLINFO_CERTINFO, &chain)) return NULL;
  struct curl_slist *line = chain && chain->num_of_certs ? chain->certinfo[0] : NULL;
  while (line && strncmp(line->data, "Cert:", 5)) line = line->next;
  return line ? line->data + 5 : NULL;
}

ccurl_loop *ccurl_loop_open(void) { return (ccurl_loop *)api.multi_init(); }
void ccurl_loop_close(ccurl_loop *loop) { api.multi_cleanup((CURLM *)loop); }

void ccurl_loop_start(ccurl_loop *loop, ccurl_handle *handle, const ccurl_request *request) {
  prepare(handle, request);
  // A connection for each request that runs: what one holds back must not hold up another.
  api.easy_setopt(handle->curl, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
  // A watch keeps its buffers for as long as it runs, and a site can have a thousand. TLS delivers at most 16 KiB at once.
  api.easy_setopt(handle->curl, CURLOPT_BUFFERSIZE, 16L << 10);
  api.easy_setopt(handle->curl, CURLOPT_UPLOAD_BUFFERSIZE, 16L << 10);
  api.multi_add_handle((CURLM *)loop, handle->curl);
}

void ccurl_loop_stop(ccurl_loop *loop, ccurl_handle *handle) {
  api.multi_remove_handle((CURLM *)loop, handle->curl);
  release(handle);
}

void ccurl_pause(ccurl_handle *handle, bool pause) {
  api.easy_pause(handle->curl, pause ? CURLPAUSE_RECV : CURLPAUSE_CONT);
}

static int64_t monotonic_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

ccurl_handle *ccurl_loop_wait(ccurl_loop *loop, int wake, int timeout_ms, ccurl_outcome *outcome) {
  CURLM *multi = (CURLM *)loop;
  struct curl_waitfd wakeup = {.fd = wake, .events = CURL_WAIT_POLLIN};
  int64_t deadline = monotonic_ms() + timeout_ms;
  while (!wakeup.revents) {
    int count;
    api.multi_perform(multi, &count);
    for (CURLMsg *message; (message = api.multi_info_read(multi, &count));) {
      if (message->msg != CURLMSG_DONE) continue;
      CURL *curl = message->easy_handle;
      CURLcode code = message->data.result;
      ccurl_handle *handle;
      api.easy_getinfo(curl, CURLINFO_PRIVATE, &handle);
      api.multi_remove_handle(multi, curl);
      *outcome = finish(handle, code);
      return handle;
    }
    int64_t remaining = deadline - monotonic_ms();
    if (remaining <= 0) break;
    api.multi_wait(multi, &wakeup, 1, (int)remaining, &count);
  }
  return NULL;
}
