/* zlib, which compresses pages, answers and watches. */
#ifndef BANDERA_CZLIB_SHIM_H
#define BANDERA_CZLIB_SHIM_H

#define ZLIB_CONST
#include <stdint.h>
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

/* Compresses into deflate blocks that need nothing before them, and that others can follow.
 * Returns the length, or 0 if the result needs more room. */
static inline uInt bandera_deflate_blocks(const Bytef *in, uInt count, Bytef *out, uInt room) {
    z_stream stream = {.next_in = in, .avail_in = count, .next_out = out, .avail_out = room};
    /* Negative bits select blocks without a header. */
    if (deflateInit2(&stream, 3, Z_DEFLATED, -MAX_WBITS, 8, Z_DEFAULT_STRATEGY) != Z_OK) {
        return 0;
    }
    int isWhole = deflate(&stream, Z_SYNC_FLUSH) == Z_OK && stream.avail_out > 0;
    deflateEnd(&stream);
    return isWhole ? room - stream.avail_out : 0;
}

/* The CRC-32 of two texts in a row, from that of each. zlib's name for it is a macro. */
static inline uint32_t bandera_crc32_combine(uint32_t first, uint32_t second, uint32_t second_count) {
    return (uint32_t)crc32_combine(first, second, second_count);
}

#endif
