#include "csqlitefiles.h"

#include <sqlite3.h>
#include <string.h>

// The original file system's file follows this in memory.
typedef struct {
    sqlite3_file base;
    const char *path;
} asking_file;

static sqlite3_vfs *original;
static sqlite3_vfs asking;
static csqlitefiles_before ask;

static sqlite3_file *real(sqlite3_file *file) { return (sqlite3_file *)((asking_file *)file + 1); }

// A temporary file has no name, and nobody is asked for it.
static int before(sqlite3_file *file, enum csqlitefiles_step step) {
    const char *path = ((asking_file *)file)->path;
    return path ? ask(path, step) : SQLITE_OK;
}

static int file_close(sqlite3_file *file) { return real(file)->pMethods->xClose(real(file)); }

static int file_read(sqlite3_file *file, void *bytes, int count, sqlite3_int64 offset) {
    return real(file)->pMethods->xRead(real(file), bytes, count, offset);
}

static int file_write(sqlite3_file *file, const void *bytes, int count, sqlite3_int64 offset) {
    int refusal = before(file, CSQLITEFILES_WRITE);
    return refusal ? refusal : real(file)->pMethods->xWrite(real(file), bytes, count, offset);
}

static int file_truncate(sqlite3_file *file, sqlite3_int64 size) {
    int refusal = before(file, CSQLITEFILES_TRUNCATE);
    return refusal ? refusal : real(file)->pMethods->xTruncate(real(file), size);
}

static int file_sync(sqlite3_file *file, int flags) {
    int refusal = before(file, CSQLITEFILES_SYNC);
    return refusal ? refusal : real(file)->pMethods->xSync(real(file), flags);
}

static int file_size(sqlite3_file *file, sqlite3_int64 *size) {
    return real(file)->pMethods->xFileSize(real(file), size);
}

static int file_lock(sqlite3_file *file, int level) {
    return real(file)->pMethods->xLock(real(file), level);
}

static int file_unlock(sqlite3_file *file, int level) {
    return real(file)->pMethods->xUnlock(real(file), level);
}

static int file_check_lock(sqlite3_file *file, int *is_reserved) {
    return real(file)->pMethods->xCheckReservedLock(real(file), is_reserved);
}

static int file_control(sqlite3_file *file, int operation, void *argument) {
    return real(file)->pMethods->xFileControl(real(file), operation, argument);
}

static int file_sector_size(sqlite3_file *file) {
    return real(file)->pMethods->xSectorSize(real(file));
}

static int file_characteristics(sqlite3_file *file) {
    return real(file)->pMethods->xDeviceCharacteristics(real(file));
}

static int file_map(sqlite3_file *file, int region, int size, int extend, void volatile **memory) {
    return real(file)->pMethods->xShmMap(real(file), region, size, extend, memory);
}

static int file_map_lock(sqlite3_file *file, int offset, int count, int flags) {
    return real(file)->pMethods->xShmLock(real(file), offset, count, flags);
}

static void file_map_barrier(sqlite3_file *file) {
    real(file)->pMethods->xShmBarrier(real(file));
}

static int file_unmap(sqlite3_file *file, int delete) {
    return real(file)->pMethods->xShmUnmap(real(file), delete);
}

// Version 2: without xFetch, SQLite reads by xRead, which is what it does without mmap anyway.
static const sqlite3_io_methods methods = {
    .iVersion = 2,
    .xClose = file_close,
    .xRead = file_read,
    .xWrite = file_write,
    .xTruncate = file_truncate,
    .xSync = file_sync,
    .xFileSize = file_size,
    .xLock = file_lock,
    .xUnlock = file_unlock,
    .xCheckReservedLock = file_check_lock,
    .xFileControl = file_control,
    .xSectorSize = file_sector_size,
    .xDeviceCharacteristics = file_characteristics,
    .xShmMap = file_map,
    .xShmLock = file_map_lock,
    .xShmBarrier = file_map_barrier,
    .xShmUnmap = file_unmap,
};

static int open_file(
    sqlite3_vfs *vfs, const char *path, sqlite3_file *file, int flags, int *flags_out) {
    (void)vfs;
    // SQLite closes a file that could not be opened when it has methods.
    file->pMethods = NULL;
    ((asking_file *)file)->path = path;
    int failure = original->xOpen(original, path, real(file), flags, flags_out);
    if (real(file)->pMethods) file->pMethods = &methods;
    return failure;
}

int csqlitefiles_install(csqlitefiles_before before) {
    int failure = sqlite3_initialize();
    if (failure) return failure;
    original = sqlite3_vfs_find(NULL);
    if (!original) return SQLITE_ERROR;
    ask = before;
    // All but opening is the original's: its functions use what is copied with them.
    memcpy(&asking, original, sizeof asking);
    asking.pNext = NULL;
    asking.zName = "bandera";
    asking.szOsFile = (int)sizeof(asking_file) + original->szOsFile;
    asking.xOpen = open_file;
    return sqlite3_vfs_register(&asking, 1);
}

void csqlitefiles_set_temporary_folder(const char *folder) {
    sqlite3_free(sqlite3_temp_directory);
    sqlite3_temp_directory = sqlite3_mprintf("%s", folder);
}
