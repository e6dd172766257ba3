// Preloaded in front of a program's allocator. Counts its calls in the file that ALLOCATIONS_FILE names.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

static _Atomic uint64_t before_start, *count = &before_start;

__attribute__((constructor)) static void share_count(void) {
    int file = open(getenv("ALLOCATIONS_FILE"), O_RDWR);
    void *shared = mmap(NULL, sizeof *count, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (shared == MAP_FAILED) abort();
    close(file);
    count = shared;
}

#define COUNT(name, ...)                           \
    static __typeof__(name) *_Atomic next;         \
    if (!next) next = dlsym(RTLD_NEXT, #name);     \
    ++*count;                                      \
    return next(__VA_ARGS__)

void *malloc(size_t size) { COUNT(malloc, size); }
void *calloc(size_t items, size_t size) { COUNT(calloc, items, size); }
void *realloc(void *old, size_t size) { COUNT(realloc, old, size); }
void *aligned_alloc(size_t alignment, size_t size) { COUNT(aligned_alloc, alignment, size); }
int posix_memalign(void **result, size_t alignment, size_t size) {
    COUNT(posix_memalign, result, alignment, size);
}
