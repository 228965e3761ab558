#pragma once
/// A blocking TLS client with a client certificate, by OpenSSL. Certificates and keys are PEM.
#include <stdbool.h>
#include <stddef.h>

typedef struct ctls_session ctls_session;

/// Starts TLS on a connected socket, which stays the caller's. The server's certificate must be signed by one of `authorities` and
/// have the IP address or DNS name. Returns null on failure, and points `reason` to a static text.
ctls_session *_Nullable ctls_open(int fd, const char *_Nonnull address, const char *_Nonnull authorities,
                                  const char *_Nonnull certificate, const char *_Nonnull key,
                                  const char *_Nullable *_Nonnull reason);
/// The number of bytes; 0 or less at the end, on a timeout or on an error.
int ctls_read(ctls_session *_Nonnull session, void *_Nonnull bytes, int capacity);
bool ctls_write(ctls_session *_Nonnull session, const void *_Nonnull bytes, int count);
void ctls_close(ctls_session *_Nonnull session);

/// Whether the first certificate is no authority, belongs to the key, and is signed by one of `authorities`. Its dates are not checked.
bool ctls_is_issued(const char *_Nonnull certificate, const char *_Nonnull key, const char *_Nonnull authorities);
/// Whether the first certificate is valid for a host name or an IP address.
bool ctls_has_name(const char *_Nonnull certificate, const char *_Nonnull name);
/// Writes a line for each alternative name of the first certificate, such as `DNS:kubernetes`, and a terminating zero.
void ctls_list_names(const char *_Nonnull certificate, char *_Nonnull text, int capacity);
/// Whether a private key belongs to the first certificate of the text, or to one of its public keys.
bool ctls_is_pair(const char *_Nonnull text, const char *_Nonnull key);
/// Whether the first certificates of both texts have the same subject and the same alternative names, in any order.
bool ctls_has_same_names(const char *_Nonnull first, const char *_Nonnull second);
