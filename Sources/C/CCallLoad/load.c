#define _GNU_SOURCE
#include "ccallload.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { DATA = 0, HEADERS = 1, RESET = 3, SETTINGS = 4, PING = 6, GOAWAY = 7, WINDOW_UPDATE = 8 };
enum { END_STREAM = 1, ACK = 1, END_HEADERS = 4 };
enum { MAX_CONCURRENT_STREAMS = 3, INITIAL_WINDOW_SIZE = 4 };
enum { HEAD = 9, PAYLOAD_MAX = 16384, STREAMS_MAX = 1024, STALL_SECONDS = 30 };
enum { DIGITS = sizeof CCALLLOAD_NUMBER - 1, FIELDS_MAX = 16, FIRST_DYNAMIC_INDEX = 62 };

typedef struct {
    uint32_t stream;
    bool answered;
    uint64_t start;
} call;

typedef struct {
    SSL *tls;
    uint32_t next_stream, streams_max, clients, busy;
    int64_t window;
    bool has_settings, failed;
    call calls[STREAMS_MAX];
    size_t in_length, out_length;
    uint8_t in[2 * (HEAD + PAYLOAD_MAX)], out[HEAD + PAYLOAD_MAX];
} connection;

struct ccallload {
    // The first request adds its headers to the server's table; later ones refer to them.
    uint8_t literals[FIELDS_MAX * 256], indices[FIELDS_MAX];
    size_t literals_length, field_count;
    const char *expected;
    uint64_t *latencies;
    int64_t responses, capacity;
    int count;
    connection connections[];
};

static uint64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000000ull + time.tv_nsec;
}

static uint32_t read32(const uint8_t *bytes) {
    uint32_t value;
    memcpy(&value, bytes, sizeof value);
    return ntohl(value);
}

static void flush(connection *own) {
    if (own->out_length && SSL_write(own->tls, own->out, own->out_length) <= 0) own->failed = true;
    own->out_length = 0;
}

// Returns the copy of the payload.
static uint8_t *add_frame(connection *own, uint8_t type, uint8_t flags, uint32_t stream,
                          const void *payload, size_t length) {
    if (own->out_length + HEAD + length > sizeof own->out) flush(own);
    uint8_t head[] = {0, length >> 8, length, type, flags,
                      stream >> 24, stream >> 16, stream >> 8, stream};
    uint8_t *frame = memcpy(own->out + own->out_length, head, HEAD);
    own->out_length += HEAD + length;
    return memcpy(frame + HEAD, payload, length);
}

static bool finish(ccallload *load, connection *own, call *done) {
    // A gRPC call that fails has status 200 too, but no message.
    if (!done->answered) return false;
    if (load->responses == load->capacity) {
        uint64_t *more = reallocarray(load->latencies, load->capacity + 65536, sizeof *more);
        if (!more) return false;
        load->latencies = more;
        load->capacity += 65536;
    }
    load->latencies[load->responses++] = now() - done->start;
    *done = own->calls[--own->busy];
    return true;
}

static bool handle(ccallload *load, connection *own, const uint8_t *frame, size_t length) {
    const uint8_t type = frame[3], flags = frame[4], *payload = frame + HEAD;
    const uint32_t stream = read32(frame + 5);
    if (type == DATA || type == HEADERS) {
        call *found = own->calls, *end = found + own->busy;
        while (found < end && found->stream != stream) found++;
        if (found == end) return false;
        if (type == DATA && length && memmem(payload, length, load->expected, strlen(load->expected)))
            found->answered = true;
        if (flags & END_STREAM) return finish(load, own, found);
    } else if (type == SETTINGS && !(flags & ACK)) {
        for (size_t at = 0; at + 6 <= length; at += 6) {
            uint32_t value = read32(payload + at + 2);
            if (read32(payload + at) >> 16 == MAX_CONCURRENT_STREAMS && value < STREAMS_MAX)
                own->streams_max = value;
        }
        own->has_settings = true;
        add_frame(own, SETTINGS, ACK, 0, payload, 0);
    } else if (type == PING && !(flags & ACK)) {
        add_frame(own, PING, ACK, 0, payload, length);
    } else if (type == WINDOW_UPDATE && stream == 0 && length == 4) {
        own->window += read32(payload);
    } else if (type == RESET) {
        // A server may close a stream that it has answered with NO_ERROR.
        return length == 4 && read32(payload) == 0;
    }
    return type != GOAWAY;
}

static bool receive(ccallload *load, connection *own) {
    do {
        int count = SSL_read(own->tls, own->in + own->in_length, sizeof own->in - own->in_length);
        if (count <= 0) return false;
        const uint8_t *frame = own->in, *end = own->in + own->in_length + count;
        while (end - frame >= HEAD) {
            int length = read32(frame) >> 8;
            if (length > PAYLOAD_MAX) return false;
            if (end - frame < HEAD + length) break;
            if (!handle(load, own, frame, length)) return false;
            frame += HEAD + length;
        }
        own->in_length = end - frame;
        memmove(own->in, frame, own->in_length);
    } while (SSL_has_pending(own->tls));
    return true;
}

static bool encode_fields(ccallload *load, const char *text) {
    uint8_t *next = load->literals;
    for (; *text; load->field_count++) {
        if (load->field_count == FIELDS_MAX) return false;
        *next++ = 0x40;
        for (int part = 0; part < 2; part++) {
            size_t length = strcspn(text, "\n");
            if (length >= 127 || !text[length]) return false;
            *next++ = length;
            next = mempcpy(next, text, length);
            text += length + 1;
        }
    }
    load->literals_length = next - load->literals;
    for (size_t index = 0; index < load->field_count; index++)
        load->indices[index] = 0x80 | (FIRST_DYNAMIC_INDEX + load->field_count - 1 - index);
    return true;
}

static bool dial(ccallload *load, connection *own, SSL_CTX *context, uint16_t port) {
    if (!(own->tls = SSL_new(context))) return false;
    int descriptor = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    BIO *transport = BIO_new_socket(descriptor, BIO_CLOSE);
    SSL_set_bio(own->tls, transport, transport);
    struct timeval limit = {.tv_sec = STALL_SECONDS};
    setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    setsockopt(descriptor, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    if (connect(descriptor, (void *)&address, sizeof address) || SSL_connect(own->tls) != 1)
        return false;
    own->next_stream = 1;
    own->streams_max = STREAMS_MAX;
    own->window = 65535;
    own->out_length = strlen(strcpy((char *)own->out, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
    // The windows for responses are opened once.
    const uint8_t setting[] = {0, INITIAL_WINDOW_SIZE, 0x7F, 0, 0, 0};
    add_frame(own, SETTINGS, 0, 0, setting, sizeof setting);
    add_frame(own, WINDOW_UPDATE, 0, 0, setting + 2, 4);
    flush(own);
    while (!own->has_settings)
        if (!receive(load, own)) return false;
    flush(own);
    return !own->failed;
}

ccallload *ccallload_connect(uint16_t port, const char *authority, const char *fields,
                             int connections) {
    signal(SIGPIPE, SIG_IGN);
    ccallload *load = calloc(1, sizeof *load + connections * sizeof(connection));
    if (!load) return NULL;
    SSL_CTX *context = SSL_CTX_new(TLS_client_method());
    bool works = context && SSL_CTX_load_verify_file(context, authority) && encode_fields(load, fields);
    if (works) {
        SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
        SSL_CTX_set_alpn_protos(context, (const uint8_t *)"\2h2", 3);
        SSL_CTX_set_read_ahead(context, 1);
    }
    while (works && load->count < connections)
        works = dial(load, &load->connections[load->count++], context, port);
    SSL_CTX_free(context);
    if (works) return load;
    ccallload_close(load);
    return NULL;
}

// Returns the copy of the body.
static uint8_t *begin(ccallload *load, connection *own, const uint8_t *body, size_t length) {
    uint32_t stream = own->next_stream;
    own->next_stream += 2;
    own->window -= length;
    own->calls[own->busy++] = (call){.stream = stream, .start = now()};
    add_frame(own, HEADERS, END_HEADERS, stream, stream == 1 ? load->literals : load->indices,
              stream == 1 ? load->literals_length : load->field_count);
    return add_frame(own, DATA, END_STREAM, stream, body, length);
}

int64_t ccallload_run(ccallload *load, const uint8_t *body, size_t length, int numbers,
                      const char *expected, int clients, int64_t calls, double seconds) {
    const uint8_t *mark = memmem(body, length, CCALLLOAD_NUMBER, DIGITS);
    if (!mark || length > PAYLOAD_MAX) return -1;
    load->expected = expected;
    load->responses = 0;
    struct pollfd ready[load->count];
    for (int index = 0; index < load->count; index++) {
        connection *own = &load->connections[index];
        own->clients = (clients + index) / load->count;
        if (own->clients > own->streams_max) return -1;
        ready[index] = (struct pollfd){.fd = SSL_get_fd(own->tls), .events = POLLIN};
    }
    const uint64_t deadline = now() + (uint64_t)(seconds * 1e9);
    for (int64_t sent = 0;;) {
        if (now() >= deadline) calls = sent;
        for (int index = 0; index < load->count; index++) {
            connection *own = &load->connections[index];
            if (ready[index].revents && !receive(load, own)) return -1;
            ready[index].revents = 0;
            while (sent < calls && own->busy < own->clients && own->window >= (int64_t)length) {
                uint8_t *digits = begin(load, own, body, length) + (mark - body);
                for (int number = sent++ % numbers, place = DIGITS; place--; number /= 10)
                    digits[place] = '0' + number % 10;
            }
            flush(own);
            if (own->failed) return -1;
        }
        if (load->responses == calls) return calls;
        if (poll(ready, load->count, STALL_SECONDS * 1000) == 0) return -1;
    }
}

uint64_t ccallload_latency(const ccallload *load, int64_t response) {
    return load->latencies[response];
}

void ccallload_close(ccallload *load) {
    for (int index = 0; index < load->count; index++) SSL_free(load->connections[index].tls);
    free(load->latencies);
    free(load);
}
