#include "CLibcrypto.h"

#include <dlfcn.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <string.h>
#include <sys/random.h>

/// A function of libcrypto under its own name.
#define LOAD(name) \
  __typeof__(&name) load_##name = (__typeof__(&name))dlsym(library, #name); \
  if (!load_##name) return "libcrypto has no " #name

const char *clibcrypto_sign(const char *key, const void *bytes, size_t count, unsigned char *signature, size_t *size) {
  void *library = dlopen("libcrypto.so.3", RTLD_NOW);
  if (!library) return dlerror();
  LOAD(BIO_new_mem_buf);
  LOAD(BIO_free);
  LOAD(PEM_read_bio_PrivateKey);
  LOAD(EVP_PKEY_free);
  LOAD(EVP_MD_CTX_new);
  LOAD(EVP_MD_CTX_free);
  LOAD(EVP_sha256);
  LOAD(EVP_DigestSignInit);
  LOAD(EVP_DigestSign);
  BIO *text = load_BIO_new_mem_buf(key, -1);
  EVP_PKEY *private_key = text ? load_PEM_read_bio_PrivateKey(text, NULL, NULL, "") : NULL;
  EVP_MD_CTX *context = load_EVP_MD_CTX_new();
  const int signed_ = private_key && context && load_EVP_DigestSignInit(context, NULL, load_EVP_sha256(), NULL, private_key) == 1
    && load_EVP_DigestSign(context, signature, size, bytes, count) == 1;
  const char *problem = signed_ ? NULL : private_key ? "the private key cannot sign" : "the private key cannot be read";
  load_EVP_MD_CTX_free(context);
  load_EVP_PKEY_free(private_key);
  load_BIO_free(text);
  return problem;
}

const char *clibcrypto_issue(const char *authority, long from, long until, char *text, size_t *size) {
  void *library = dlopen("libcrypto.so.3", RTLD_NOW);
  if (!library) return dlerror();
  LOAD(ASN1_INTEGER_set_uint64);
  LOAD(ASN1_TIME_set);
  LOAD(BIO_free);
  LOAD(BIO_new);
  LOAD(BIO_new_mem_buf);
  LOAD(BIO_read);
  LOAD(BIO_s_mem);
  LOAD(EVP_PKEY_Q_keygen);
  LOAD(EVP_PKEY_free);
  LOAD(EVP_sha256);
  LOAD(PEM_read_bio_PrivateKey);
  LOAD(PEM_read_bio_X509);
  LOAD(PEM_write_bio_PrivateKey);
  LOAD(PEM_write_bio_X509);
  LOAD(X509V3_EXT_nconf);
  LOAD(X509_EXTENSION_free);
  LOAD(X509_NAME_add_entry_by_txt);
  LOAD(X509_add_ext);
  LOAD(X509_check_private_key);
  LOAD(X509_free);
  LOAD(X509_get_serialNumber);
  LOAD(X509_get_subject_name);
  LOAD(X509_getm_notAfter);
  LOAD(X509_getm_notBefore);
  LOAD(X509_new);
  LOAD(X509_set_issuer_name);
  LOAD(X509_set_pubkey);
  LOAD(X509_set_version);
  LOAD(X509_sign);
  BIO *first = load_BIO_new_mem_buf(authority, -1), *second = load_BIO_new_mem_buf(authority, -1), *output = load_BIO_new(load_BIO_s_mem());
  X509 *issuer = first ? load_PEM_read_bio_X509(first, NULL, NULL, "") : NULL, *certificate = load_X509_new();
  EVP_PKEY *issuer_key = second ? load_PEM_read_bio_PrivateKey(second, NULL, NULL, "") : NULL;
  EVP_PKEY *key = load_EVP_PKEY_Q_keygen(NULL, NULL, "EC", "P-256");
  X509_EXTENSION *usage = load_X509V3_EXT_nconf(NULL, NULL, "extendedKeyUsage", "clientAuth");
  X509_NAME *subject = certificate ? load_X509_get_subject_name(certificate) : NULL;
  uint64_t serial = 0;
  const int is_authority = issuer && issuer_key && load_X509_check_private_key(issuer, issuer_key) == 1;
  const int is_issued = is_authority && output && key && usage && subject && getentropy(&serial, sizeof serial) == 0
    && load_X509_set_version(certificate, X509_VERSION_3)
    && load_ASN1_INTEGER_set_uint64(load_X509_get_serialNumber(certificate), serial >> 1 | 1)
    && load_X509_NAME_add_entry_by_txt(subject, "O", MBSTRING_ASC, (const unsigned char *)"system:masters", -1, -1, 0)
    && load_X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_ASC, (const unsigned char *)"kubernetes-admin", -1, -1, 0)
    && load_X509_set_issuer_name(certificate, load_X509_get_subject_name(issuer))
    && load_ASN1_TIME_set(load_X509_getm_notBefore(certificate), from) && load_ASN1_TIME_set(load_X509_getm_notAfter(certificate), until)
    && load_X509_set_pubkey(certificate, key) && load_X509_add_ext(certificate, usage, -1)
    && load_X509_sign(certificate, issuer_key, load_EVP_sha256()) > 0
    && load_PEM_write_bio_X509(output, certificate) && load_PEM_write_bio_PrivateKey(output, key, NULL, NULL, 0, NULL, NULL);
  const int length = is_issued ? load_BIO_read(output, text, (int)*size) : 0;
  const int is_whole = length > 0 && (size_t)length < *size;
  *size = is_whole ? (size_t)length : 0;
  load_X509_EXTENSION_free(usage);
  load_EVP_PKEY_free(key);
  load_EVP_PKEY_free(issuer_key);
  load_X509_free(certificate);
  load_X509_free(issuer);
  load_BIO_free(output);
  load_BIO_free(second);
  load_BIO_free(first);
  return is_whole ? NULL : is_authority ? "the authority cannot sign it" : "the authority is not a certificate with its private key";
}

const char *clibcrypto_request(const char *name, const char *group, char *text, size_t *size) {
  void *library = dlopen("libcrypto.so.3", RTLD_NOW);
  if (!library) return dlerror();
  LOAD(BIO_free);
  LOAD(BIO_new);
  LOAD(BIO_read);
  LOAD(BIO_s_mem);
  LOAD(EVP_PKEY_Q_keygen);
  LOAD(EVP_PKEY_free);
  LOAD(EVP_sha256);
  LOAD(PEM_write_bio_PrivateKey);
  LOAD(PEM_write_bio_X509_REQ);
  LOAD(X509_NAME_add_entry_by_txt);
  LOAD(X509_REQ_free);
  LOAD(X509_REQ_get_subject_name);
  LOAD(X509_REQ_new);
  LOAD(X509_REQ_set_pubkey);
  LOAD(X509_REQ_sign);
  BIO *output = load_BIO_new(load_BIO_s_mem());
  X509_REQ *request = load_X509_REQ_new();
  EVP_PKEY *key = load_EVP_PKEY_Q_keygen(NULL, NULL, "EC", "P-256");
  X509_NAME *subject = request ? load_X509_REQ_get_subject_name(request) : NULL;
  const int is_named = subject && load_X509_NAME_add_entry_by_txt(subject, "O", MBSTRING_UTF8, (const unsigned char *)group, -1, -1, 0)
    && load_X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_UTF8, (const unsigned char *)name, -1, -1, 0);
  const int is_signed = is_named && output && key && load_X509_REQ_set_pubkey(request, key) && load_X509_REQ_sign(request, key, load_EVP_sha256()) > 0
    && load_PEM_write_bio_X509_REQ(output, request) && load_PEM_write_bio_PrivateKey(output, key, NULL, NULL, 0, NULL, NULL);
  const int length = is_signed ? load_BIO_read(output, text, (int)*size) : 0;
  const int is_whole = length > 0 && (size_t)length < *size;
  *size = is_whole ? (size_t)length : 0;
  load_EVP_PKEY_free(key);
  load_X509_REQ_free(request);
  load_BIO_free(output);
  return is_whole ? NULL : is_named ? "the request cannot be signed" : "a name in a certificate has at most 64 characters";
}

const char *clibcrypto_decrypt(const char *cipher, const unsigned char *key, const unsigned char *iv, const unsigned char *bytes, int count,
                               const unsigned char *tag, const char *context, unsigned char *plain, int *size) {
  void *library = dlopen("libcrypto.so.3", RTLD_NOW);
  if (!library) return dlerror();
  LOAD(EVP_CIPHER_CTX_ctrl);
  LOAD(EVP_CIPHER_CTX_free);
  LOAD(EVP_CIPHER_CTX_new);
  LOAD(EVP_DecryptFinal_ex);
  LOAD(EVP_DecryptInit_ex);
  LOAD(EVP_DecryptUpdate);
  LOAD(EVP_get_cipherbyname);
  EVP_CIPHER_CTX *state = load_EVP_CIPHER_CTX_new();
  int length = 0, rest = 0;
  int fits = state && load_EVP_DecryptInit_ex(state, load_EVP_get_cipherbyname(cipher), NULL, key, iv) == 1;
  if (fits && tag) {
    fits = load_EVP_CIPHER_CTX_ctrl(state, EVP_CTRL_GCM_SET_TAG, 16, (void *)tag) == 1
      && load_EVP_DecryptUpdate(state, NULL, &length, (const unsigned char *)context, (int)strlen(context)) == 1;
  }
  fits = fits && load_EVP_DecryptUpdate(state, plain, &length, bytes, count) == 1 && load_EVP_DecryptFinal_ex(state, plain + length, &rest) == 1;
  *size = fits ? length + rest : -1;
  load_EVP_CIPHER_CTX_free(state);
  return NULL;
}
