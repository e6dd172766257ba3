// The floor of every server that pushes over TLS. It serves only the clients of `cfanout_connect`,
// which connect one after the other and send each command in one record.
#include "cfanout.h"
#include "common.h"

#include <stdio.h>
#include <string.h>

enum { subscribersMax = 50000 };

static SSL *accept_one(SSL_CTX *context, int listener) {
    int socket = accept(listener, NULL, NULL);
    if (socket < 0) return NULL;
    SSL *connection = cfanout_secure(context, socket, SSL_accept);
    // The publisher may pause for as long as it likes, also before its first command.
    struct timeval never = {0};
    if (connection) setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &never, sizeof never);
    return connection;
}

void cfanout_serve(uint16_t port, const char *authority, const char *certificate, const char *key) {
    static SSL *subscribers[subscribersMax];
    SSL_CTX *context = cfanout_context(authority, certificate, key);
    struct sockaddr_in address = cfanout_address(port);
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    if (!context || bind(listener, (struct sockaddr *)&address, sizeof address) != 0 ||
        listen(listener, 1) != 0)
        return;

    // The first connection that does not subscribe is the publisher.
    char command[messageBytesMax];
    SSL *connection;
    int count = 0, length;
    while ((connection = accept_one(context, listener)) &&
           (length = SSL_read(connection, command, sizeof command)) == sizeof SUBSCRIBE - 1 &&
           count < subscribersMax) {
        SSL_write(connection, SUBSCRIBED, sizeof SUBSCRIBED - 1);
        subscribers[count++] = connection;
    }
    if (!connection) return;

    char message[messageBytesMax], answer[16];
    int answerLength = snprintf(answer, sizeof answer, ":%d\r\n", count);
    while (length == sizeof PUBLISH - 1 + payloadBytes + 2) {
        memcpy(message, MESSAGE, sizeof MESSAGE - 1);
        memcpy(message + sizeof MESSAGE - 1, command + sizeof PUBLISH - 1, payloadBytes + 2);
        for (int index = 0; index < count; index++)
            SSL_write(subscribers[index], message, sizeof MESSAGE - 1 + payloadBytes + 2);
        SSL_write(connection, answer, answerLength);
        length = SSL_read(connection, command, sizeof command);
    }
}
