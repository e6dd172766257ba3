#ifndef CHANDSHAKES_H
#define CHANDSHAKES_H

// Makes full TLS 1.3 handshakes in which both sides show the certificate in `certificate`, without a
// socket, for so many seconds on this thread. Both sides trust the certificates in `authority`.
//
// Returns how many were made, or -1 when one failed.
long chandshakes_make(const char *authority, const char *certificate, const char *key, double seconds);

#endif
