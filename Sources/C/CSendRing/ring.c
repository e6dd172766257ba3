#include "csendring.h"

#include <errno.h>
#include <liburing.h>
#include <stdlib.h>
#include <sys/socket.h>

// Missing from the headers of liburing 2.1.
#ifndef IORING_SETUP_SUBMIT_ALL
#define IORING_SETUP_SUBMIT_ALL (1U << 7)
#endif
#ifndef IORING_SETUP_COOP_TASKRUN
#define IORING_SETUP_COOP_TASKRUN (1U << 8)
#endif

struct csendring {
    struct io_uring queues;
    unsigned count;
};

csendring *csendring_open(unsigned capacity) {
    csendring *ring = calloc(1, sizeof *ring);
    if (!ring) return NULL;
    int failure = io_uring_queue_init(
        capacity, &ring->queues, IORING_SETUP_SUBMIT_ALL | IORING_SETUP_COOP_TASKRUN);
    if (!failure) return ring;
    free(ring);
    errno = -failure;
    return NULL;
}

void csendring_close(csendring *ring) {
    io_uring_queue_exit(&ring->queues);
    free(ring);
}

void csendring_add(csendring *ring, int socket, const void *bytes, size_t count) {
    struct io_uring_sqe *entry = io_uring_get_sqe(&ring->queues);
    if (!entry) abort();
    // With MSG_DONTWAIT, a full socket completes the send at once, and the kernel keeps no address.
    io_uring_prep_send(entry, socket, bytes, count, MSG_DONTWAIT | MSG_NOSIGNAL);
    entry->user_data = ring->count++;
}

bool csendring_send(csendring *ring, ptrdiff_t *taken) {
    unsigned count = ring->count;
    ring->count = 0;
    for (unsigned index = 0; index < count; index++) taken[index] = 0;
    int submitted = io_uring_submit(&ring->queues);
    for (int done = 0; done < submitted; done++) {
        struct io_uring_cqe *completion;
        int failure;
        do failure = io_uring_wait_cqe(&ring->queues, &completion);
        while (failure == -EINTR);
        // Nobody could tell what the peer has received.
        if (failure) abort();
        if (completion->res > 0) taken[completion->user_data] = completion->res;
        io_uring_cqe_seen(&ring->queues, completion);
    }
    return submitted == (int)count;
}
