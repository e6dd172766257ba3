/* zlib, which compresses the pages and files of the panel. */
#ifndef BANDERA_CZLIB_SHIM_H
#define BANDERA_CZLIB_SHIM_H

#define ZLIB_CONST
#include <zlib.h>

/* Compresses into the gzip format. Returns the length, or 0 if the result needs more room. */
static inline uInt bandera_gzip(const Bytef *in, uInt count, Bytef *out, uInt room, int level) {
    z_stream stream = {.next_in = in, .avail_in = count, .next_out = out, .avail_out = room};
    /* 16 more than the window's bits selects the gzip header. */
    if (deflateInit2(&stream, level, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY) != Z_OK) {
        return 0;
    }
    uInt length = deflate(&stream, Z_FINISH) == Z_STREAM_END ? (uInt)stream.total_out : 0;
    deflateEnd(&stream);
    return length;
}

#endif
