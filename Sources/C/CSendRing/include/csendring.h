// Writes to many sockets with one system call, through io_uring. A ring belongs to one thread.
#ifndef CSENDRING_H
#define CSENDRING_H

#include <stdbool.h>
#include <stddef.h>

typedef struct csendring csendring;

// A ring for up to `capacity` sends at a time. NULL, with errno set, where io_uring is forbidden or
// the kernel is older than 5.19.
csendring *csendring_open(unsigned capacity);

void csendring_close(csendring *ring);

// Queues a send. The bytes must stay where they are until `csendring_send` returns.
void csendring_add(csendring *ring, int socket, const void *bytes, size_t count);

// Performs the queued sends without waiting for any socket, and stores how many bytes each one
// took, 0 after an error. After false, the counts are still right, but the ring must be closed.
bool csendring_send(csendring *ring, ptrdiff_t *taken);

#endif
