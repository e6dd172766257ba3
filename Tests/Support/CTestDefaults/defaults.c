#define _GNU_SOURCE
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>

/* Swift Testing starts all tests at once, on one thread for each processor. Tests that compute for
 * seconds then starve those that have sockets and timeouts. A package can limit that only here. */
__attribute__((constructor)) static void limit_parallel_tests(void) {
    cpu_set_t processors;
    int count = sched_getaffinity(0, sizeof processors, &processors) == 0 ? CPU_COUNT(&processors) : 1;
    char text[16];
    snprintf(text, sizeof text, "%d", count);
    setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", text, 0);
}
