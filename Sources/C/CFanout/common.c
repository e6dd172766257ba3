#include "common.h"

#include <netinet/tcp.h>
#include <signal.h>
#include <sys/time.h>
#include <unistd.h>

static const struct timeval readTimeout = {.tv_sec = 30};

SSL_CTX *cfanout_context(const char *authority, const char *certificate, const char *key) {
    // OpenSSL writes to sockets without MSG_NOSIGNAL.
    signal(SIGPIPE, SIG_IGN);
    SSL_CTX *context = SSL_CTX_new(TLS_method());
    if (!context) return NULL;
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
    // Otherwise each handshake builds and sends the chain up to the authority.
    SSL_CTX_set_mode(context, SSL_MODE_NO_AUTO_CHAIN);
    // One system call for a record's header and body.
    SSL_CTX_set_read_ahead(context, 1);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, NULL);
    if (SSL_CTX_set_ciphersuites(context, "TLS_AES_128_GCM_SHA256") == 1 &&
        SSL_CTX_set1_groups_list(context, "X25519") == 1 &&
        SSL_CTX_use_certificate_chain_file(context, certificate) == 1 &&
        SSL_CTX_use_PrivateKey_file(context, key, SSL_FILETYPE_PEM) == 1 &&
        SSL_CTX_load_verify_locations(context, authority, NULL) == 1)
        return context;
    SSL_CTX_free(context);
    return NULL;
}

struct sockaddr_in cfanout_address(uint16_t port) {
    return (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

SSL *cfanout_secure(SSL_CTX *context, int socket, int (*handshake)(SSL *)) {
    int yes = 1;
    setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &readTimeout, sizeof readTimeout);
    SSL *connection = SSL_new(context);
    if (connection && SSL_set_fd(connection, socket) == 1 && handshake(connection) == 1)
        return connection;
    SSL_free(connection);
    close(socket);
    return NULL;
}

void cfanout_drop(SSL *connection) {
    if (!connection) return;
    close(SSL_get_fd(connection));
    SSL_free(connection);
}
