#include "CTLS.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

// A static program cannot load the providers that the host's openssl.cnf may name.
static void initialize(void) { OPENSSL_init_ssl(OPENSSL_INIT_NO_LOAD_CONFIG, NULL); }

static X509 *read_certificate(const char *text) {
  BIO *input = BIO_new_mem_buf(text, -1);
  X509 *certificate = PEM_read_bio_X509(input, NULL, NULL, NULL);
  BIO_free(input);
  return certificate;
}

static EVP_PKEY *read_key(const char *text) {
  BIO *input = BIO_new_mem_buf(text, -1);
  // With a passphrase, even an empty one, OpenSSL does not ask the terminal.
  EVP_PKEY *key = PEM_read_bio_PrivateKey(input, NULL, NULL, "");
  BIO_free(input);
  return key;
}

static bool expect_name(SSL *session, const char *name) {
  if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(session), name) == 1) return true;
  return SSL_set1_host(session, name) == 1 && SSL_set_tlsext_host_name(session, name) == 1;
}

ctls_session *ctls_open(int fd, const char *address, const char *authorities, const char *certificate, const char *key,
                        const char **reason) {
  initialize();
  ERR_clear_error();
  SSL_CTX *context = SSL_CTX_new(TLS_client_method());
  X509 *own = read_certificate(certificate);
  EVP_PKEY *secret = read_key(key);
  SSL *session = NULL;
  if (context && own && secret && SSL_CTX_use_certificate(context, own) == 1 && SSL_CTX_use_PrivateKey(context, secret) == 1) {
    BIO *input = BIO_new_mem_buf(authorities, -1);
    for (X509 *next; (next = PEM_read_bio_X509(input, NULL, NULL, NULL)); X509_free(next)) {
      X509_STORE_add_cert(SSL_CTX_get_cert_store(context), next);
    }
    BIO_free(input);
    ERR_clear_error();
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
    session = SSL_new(context);
  }
  // The cluster's authority may be an intermediate one.
  bool is_open = session && X509_VERIFY_PARAM_set_flags(SSL_get0_param(session), X509_V_FLAG_PARTIAL_CHAIN) == 1 &&
                 expect_name(session, address) && SSL_set_fd(session, fd) == 1 &&
                 SSL_connect(session) == 1;
  if (!is_open) {
    long verdict = session ? SSL_get_verify_result(session) : X509_V_OK;
    *reason = verdict == X509_V_OK ? ERR_reason_error_string(ERR_peek_last_error()) : X509_verify_cert_error_string(verdict);
    SSL_free(session);
    session = NULL;
  }
  EVP_PKEY_free(secret);
  X509_free(own);
  SSL_CTX_free(context);
  return (ctls_session *)session;
}

int ctls_read(ctls_session *session, void *bytes, int capacity) { return SSL_read((SSL *)session, bytes, capacity); }

bool ctls_write(ctls_session *session, const void *bytes, int count) { return SSL_write((SSL *)session, bytes, count) == count; }

void ctls_close(ctls_session *session) { SSL_free((SSL *)session); }

bool ctls_is_issued(const char *certificate, const char *key, const char *authorities) {
  initialize();
  X509 *own = read_certificate(certificate);
  EVP_PKEY *secret = read_key(key);
  bool is_issued = false;
  if (own && secret && X509_check_ca(own) == 0 && X509_check_private_key(own, secret) == 1) {
    BIO *input = BIO_new_mem_buf(authorities, -1);
    for (X509 *next; !is_issued && (next = PEM_read_bio_X509(input, NULL, NULL, NULL)); X509_free(next)) {
      is_issued = X509_verify(own, X509_get0_pubkey(next)) == 1;
    }
    BIO_free(input);
  }
  EVP_PKEY_free(secret);
  X509_free(own);
  return is_issued;
}

bool ctls_has_name(const char *certificate, const char *name) {
  initialize();
  X509 *own = read_certificate(certificate);
  bool has_name =
      own && (X509_check_ip_asc(own, name, 0) == 1 || X509_check_host(own, name, 0, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, NULL) == 1);
  X509_free(own);
  return has_name;
}

void ctls_list_names(const char *certificate, char *text, int capacity) {
  initialize();
  X509 *own = read_certificate(certificate);
  GENERAL_NAMES *names = own ? X509_get_ext_d2i(own, NID_subject_alt_name, NULL, NULL) : NULL;
  BIO *output = BIO_new(BIO_s_mem());
  for (int i = 0; i < sk_GENERAL_NAME_num(names); i++) {
    GENERAL_NAME_print(output, sk_GENERAL_NAME_value(names, i));
    BIO_puts(output, "\n");
  }
  int count = BIO_read(output, text, capacity - 1);
  text[count > 0 ? count : 0] = 0;
  BIO_free(output);
  GENERAL_NAMES_free(names);
  X509_free(own);
}

bool ctls_is_pair(const char *text, const char *key) {
  initialize();
  X509 *certificate = read_certificate(text);
  EVP_PKEY *secret = read_key(key);
  bool is_pair = certificate && secret && X509_check_private_key(certificate, secret) == 1;
  BIO *input = BIO_new_mem_buf(text, -1);
  for (EVP_PKEY *next; secret && !is_pair && (next = PEM_read_bio_PUBKEY(input, NULL, NULL, "")); EVP_PKEY_free(next)) {
    is_pair = EVP_PKEY_eq(next, secret) == 1;
  }
  BIO_free(input);
  EVP_PKEY_free(secret);
  X509_free(certificate);
  return is_pair;
}

static bool includes_names(X509 *whole, X509 *part) {
  GENERAL_NAMES *present = X509_get_ext_d2i(whole, NID_subject_alt_name, NULL, NULL);
  GENERAL_NAMES *needed = X509_get_ext_d2i(part, NID_subject_alt_name, NULL, NULL);
  bool is_found = true;
  for (int i = 0; is_found && i < sk_GENERAL_NAME_num(needed); i++) {
    is_found = false;
    for (int j = 0; !is_found && j < sk_GENERAL_NAME_num(present); j++) {
      is_found = GENERAL_NAME_cmp(sk_GENERAL_NAME_value(needed, i), sk_GENERAL_NAME_value(present, j)) == 0;
    }
  }
  GENERAL_NAMES_free(needed);
  GENERAL_NAMES_free(present);
  return is_found;
}

bool ctls_has_same_names(const char *first, const char *second) {
  initialize();
  X509 *one = read_certificate(first);
  X509 *other = read_certificate(second);
  bool is_same =
      one && other && X509_subject_name_cmp(one, other) == 0 && includes_names(one, other) && includes_names(other, one);
  X509_free(other);
  X509_free(one);
  return is_same;
}
