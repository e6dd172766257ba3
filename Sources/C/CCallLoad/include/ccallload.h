#ifndef CCALLLOAD_H
#define CCALLLOAD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// POST requests over HTTP/2 and TLS to a server on 127.0.0.1, each with another number in its body.
// h2load can only repeat one body, and a complete client would take CPU time from the server.

// Marks the place in a body that the digits of the number replace.
#define CCALLLOAD_NUMBER "@@@@@@@@"

typedef struct ccallload ccallload;

// Opens the connections. `fields` has the name and the value of each header, each on a line of less
// than 127 bytes. Returns NULL on failure.
ccallload *ccallload_connect(uint16_t port, const char *authority, const char *fields,
                             int connections);

// Keeps `clients` requests in flight until `calls` are sent or `seconds` are over. The numbers go
// from 0 to `numbers` - 1, and start again. Each response must have a body that contains `expected`.
// Returns the number of responses, or -1 on failure.
int64_t ccallload_run(ccallload *load, const uint8_t *body, size_t length, int numbers,
                      const char *expected, int clients, int64_t calls, double seconds);

// The latency of a response of the last run, in nanoseconds.
uint64_t ccallload_latency(const ccallload *load, int64_t response);

void ccallload_close(ccallload *load);

#endif
