// What the server and the clients share.
#ifndef CFANOUT_COMMON_H
#define CFANOUT_COMMON_H

#include <netinet/in.h>
#include <openssl/ssl.h>

enum { payloadBytes = 128, messageBytesMax = 256, eventsMax = 512 };

// The channel is "flags". A payload and CRLF follow `PUBLISH` and `MESSAGE`.
#define SUBSCRIBE "*2\r\n$9\r\nSUBSCRIBE\r\n$5\r\nflags\r\n"
#define SUBSCRIBED "*3\r\n$9\r\nsubscribe\r\n$5\r\nflags\r\n:1\r\n"
#define PUBLISH "*3\r\n$7\r\nPUBLISH\r\n$5\r\nflags\r\n$128\r\n"
#define MESSAGE "*3\r\n$7\r\nmessage\r\n$5\r\nflags\r\n$128\r\n"

// Returns NULL when a file cannot be used.
SSL_CTX *cfanout_context(const char *authority, const char *certificate, const char *key);

struct sockaddr_in cfanout_address(uint16_t port);

// Takes over a connected socket and makes the handshake. Returns NULL on failure.
SSL *cfanout_secure(SSL_CTX *context, int socket, int (*handshake)(SSL *));

// Frees a connection and closes its socket.
void cfanout_drop(SSL *connection);

#endif
