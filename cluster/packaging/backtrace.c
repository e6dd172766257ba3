// Tells the Swift runtime where swift-backtrace is. cluster/package links this file into the program.
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Finds swift-backtrace in ../libexec/bandera, from the real path of the program; NULL turns backtraces off.
// The runtime's own search starts at argv[0], so it looks in the current folder if the shell used the PATH.
char *__wrap_swift_copyAuxiliaryExecutablePath(const char *name) {
    char *program = realpath("/proc/self/exe", NULL);
    if (program == NULL) return NULL;
    *strrchr(program, '/') = '\0';
    char *path;
    if (asprintf(&path, "%s/../libexec/bandera/%s", program, name) < 0) path = NULL;
    free(program);
    if (path != NULL && access(path, X_OK) == 0) return path;
    free(path);
    return NULL;
}
