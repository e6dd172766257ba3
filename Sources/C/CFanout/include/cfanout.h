#ifndef CFANOUT_H
#define CFANOUT_H

#include <stdint.h>

// Publish and subscribe in the Redis protocol, with nothing but sockets and OpenSSL. Both sides use
// mutual TLS on 127.0.0.1, show `certificate` and trust `authority`.

// Runs the least server that can push: one thread, and one TLS record and system call per delivery.
// Returns when the publisher has gone, or a connection fails.
void cfanout_serve(uint16_t port, const char *authority, const char *certificate, const char *key);

// Subscribers of one channel, and its publisher.
typedef struct cfanout_clients cfanout_clients;

// Connects a publisher and `count` subscribers. Returns NULL when one of them fails.
cfanout_clients *cfanout_connect(uint16_t port, const char *authority, const char *certificate,
                                 const char *key, int count);

// Publishes one message of 128 bytes, and waits until every subscriber has exactly that message.
// Returns the nanoseconds until the last one had it, or -1 on failure.
int64_t cfanout_publish(cfanout_clients *clients);

void cfanout_close(cfanout_clients *clients);

#endif
