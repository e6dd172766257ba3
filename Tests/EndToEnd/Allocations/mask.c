// Preloaded under valgrind, which writes to the mask of sigsuspend and crashes on libdispatch's constant one.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>

int sigsuspend(const sigset_t *mask) {
    sigset_t writable = *mask;
    __typeof__(sigsuspend) *next = dlsym(RTLD_NEXT, "sigsuspend");
    return next(&writable);
}
