#include "cfanout.h"
#include "common.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { stallMilliseconds = 30000 };

struct cfanout_clients {
    SSL_CTX *context;
    SSL *publisher;
    int poll, count, published;
    SSL *subscribers[];
};

static int64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (int64_t)time.tv_sec * 1000000000 + time.tv_nsec;
}

static SSL *dial(SSL_CTX *context, uint16_t port) {
    struct sockaddr_in address = cfanout_address(port);
    int descriptor = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (descriptor < 0) return NULL;
    if (connect(descriptor, (struct sockaddr *)&address, sizeof address) == 0)
        return cfanout_secure(context, descriptor, SSL_connect);
    close(descriptor);
    return NULL;
}

// Whether the next record is exactly `expected`.
static int receives(SSL *connection, const char *expected, int length) {
    char bytes[messageBytesMax];
    return SSL_read(connection, bytes, sizeof bytes) == length && memcmp(bytes, expected, length) == 0;
}

static int subscribe(cfanout_clients *clients, uint16_t port) {
    SSL *connection = clients->subscribers[clients->count++] = dial(clients->context, port);
    struct epoll_event event = {.events = EPOLLIN, .data.ptr = connection};
    return connection && SSL_write(connection, SUBSCRIBE, sizeof SUBSCRIBE - 1) > 0 &&
           receives(connection, SUBSCRIBED, sizeof SUBSCRIBED - 1) &&
           epoll_ctl(clients->poll, EPOLL_CTL_ADD, SSL_get_fd(connection), &event) == 0;
}

cfanout_clients *cfanout_connect(uint16_t port, const char *authority, const char *certificate,
                                 const char *key, int count) {
    cfanout_clients *clients = calloc(1, sizeof *clients + count * sizeof(SSL *));
    if (!clients) return NULL;
    clients->poll = epoll_create1(EPOLL_CLOEXEC);
    clients->context = cfanout_context(authority, certificate, key);
    int isSound = clients->context != NULL;
    while (isSound && clients->count < count) isSound = subscribe(clients, port);
    if (isSound && (clients->publisher = dial(clients->context, port))) return clients;
    cfanout_close(clients);
    return NULL;
}

int64_t cfanout_publish(cfanout_clients *clients) {
    char command[messageBytesMax], message[messageBytesMax], answer[16];
    int number = ++clients->published;
    int commandLength = snprintf(command, sizeof command, PUBLISH "%0*d\r\n", payloadBytes, number);
    int messageLength = snprintf(message, sizeof message, MESSAGE "%0*d\r\n", payloadBytes, number);
    int answerLength = snprintf(answer, sizeof answer, ":%d\r\n", clients->count);

    int64_t start = now();
    if (SSL_write(clients->publisher, command, commandLength) <= 0) return -1;
    struct epoll_event events[eventsMax];
    for (int missing = clients->count; missing > 0;) {
        int ready = epoll_wait(clients->poll, events, eventsMax, stallMilliseconds);
        if (ready <= 0) return -1;
        for (int index = 0; index < ready; index++)
            if (!receives(events[index].data.ptr, message, messageLength)) return -1;
        missing -= ready;
    }
    int64_t time = now() - start;
    return receives(clients->publisher, answer, answerLength) ? time : -1;
}

void cfanout_close(cfanout_clients *clients) {
    cfanout_drop(clients->publisher);
    for (int index = 0; index < clients->count; index++) cfanout_drop(clients->subscribers[index]);
    SSL_CTX_free(clients->context);
    close(clients->poll);
    free(clients);
}
