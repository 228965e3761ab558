#pragma once
/// What only the host's own libcrypto does for Easel. It is loaded when it is first needed: linked in, it would be larger than all else that
/// asks clouds, and libcurl brings it along anyway.
#include <stddef.h>

/// Signs bytes with a private key in PEM, by RSA and SHA-256 (RS256).
///
/// - Parameter size: the room for the signature, then its size.
/// - Returns: null, or what went wrong.
const char *_Nullable clibcrypto_sign(
  const char *_Nonnull key, const void *_Nonnull bytes, size_t count, unsigned char *_Nonnull signature, size_t *_Nonnull size);

/// Issues an administrator's client certificate with a new P-256 key, as Cluster API does: `kubernetes-admin` in `system:masters`.
///
/// - Parameter authority: the certificate and the private key of the issuer, in PEM.
/// - Parameter from, until: its validity, in seconds since 1970.
/// - Parameter text: gets the certificate and then its key, in PEM.
/// - Parameter size: the room in `text`, then its length.
/// - Returns: null, or what went wrong.
const char *_Nullable clibcrypto_issue(const char *_Nonnull authority, long from, long until, char *_Nonnull text, size_t *_Nonnull size);

/// Makes a P-256 key, and a certificate request (PKCS #10) for a user in a group.
///
/// - Parameter text: gets the request and then its key, in PEM.
/// - Parameter size: the room in `text`, then its length.
/// - Returns: null, or what went wrong.
const char *_Nullable clibcrypto_request(const char *_Nonnull name, const char *_Nonnull group, char *_Nonnull text, size_t *_Nonnull size);

/// Decrypts with a cipher such as `AES-256-CBC` or `AES-128-GCM`. The key and the IV must have that cipher's lengths.
///
/// - Parameter tag: 16 bytes for GCM, which also authenticates `context`; null for CBC.
/// - Parameter plain: has room for `count` bytes and a block.
/// - Parameter size: gets the length of the plain text, or -1 if the key does not fit.
/// - Returns: null, or why libcrypto cannot be used.
const char *_Nullable clibcrypto_decrypt(
  const char *_Nonnull cipher, const unsigned char *_Nonnull key, const unsigned char *_Nonnull iv, const unsigned char *_Nonnull bytes, int count,
  const unsigned char *_Nullable tag, const char *_Nonnull context, unsigned char *_Nonnull plain, int *_Nonnull size);
