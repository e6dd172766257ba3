// What OpenSSL itself takes for a handshake: the ceiling of every server that uses it.
#include "chandshakes.h"

#include <openssl/ssl.h>
#include <time.h>

static const int roundsMax = 10;
static const size_t pipeBytes = 64 << 10;

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

static SSL_CTX *make_context(const SSL_METHOD *method, const char *authority, const char *certificate,
                             const char *key) {
    SSL_CTX *context = SSL_CTX_new(method);
    if (!context) return NULL;
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    // As Bandera has them: by default, OpenSSL is three times slower.
    SSL_CTX_set1_groups_list(context, "X25519:P-256");
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, NULL);
    if (SSL_CTX_use_certificate_chain_file(context, certificate) == 1 &&
        SSL_CTX_use_PrivateKey_file(context, key, SSL_FILETYPE_PEM) == 1 &&
        SSL_CTX_load_verify_locations(context, authority, NULL) == 1)
        return context;
    SSL_CTX_free(context);
    return NULL;
}

static int make_one(SSL_CTX *server_context, SSL_CTX *client_context) {
    SSL *server = SSL_new(server_context), *client = SSL_new(client_context);
    BIO *near = NULL, *far = NULL;
    int isDone = 0;
    if (server && client && BIO_new_bio_pair(&near, pipeBytes, &far, pipeBytes) == 1) {
        SSL_set_bio(server, near, near);
        SSL_set_bio(client, far, far);
        SSL_set_accept_state(server);
        SSL_set_connect_state(client);
        for (int round = 0; round < roundsMax && !isDone; round++) {
            int ofClient = SSL_do_handshake(client);
            isDone = SSL_do_handshake(server) == 1 && ofClient == 1;
        }
    }
    SSL_free(server);
    SSL_free(client);
    return isDone;
}

long chandshakes_make(const char *authority, const char *certificate, const char *key, double seconds) {
    SSL_CTX *server = make_context(TLS_server_method(), authority, certificate, key);
    SSL_CTX *client = make_context(TLS_client_method(), authority, certificate, key);
    long count = server && client ? 0 : -1;
    double end = now() + seconds;
    while (count >= 0 && now() < end) count = make_one(server, client) ? count + 1 : -1;
    SSL_CTX_free(server);
    SSL_CTX_free(client);
    return count;
}
