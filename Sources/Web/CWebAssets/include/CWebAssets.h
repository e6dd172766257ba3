#ifndef CWEBASSETS_H
#define CWEBASSETS_H

#include <stddef.h>

/* A file that is part of the program. */
typedef struct {
    const char *_Nonnull path;
    const unsigned char *_Nonnull bytes;
    size_t count;
} bandera_asset;

/* The file at an index, from 0; NULL after the last one. */
const bandera_asset *_Nullable bandera_asset_at(size_t index);

#endif
