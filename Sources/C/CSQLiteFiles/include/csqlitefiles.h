// A SQLite file system (VFS) that asks before it writes: the default one with a question in front.
#ifndef CSQLITEFILES_H
#define CSQLITEFILES_H

enum csqlitefiles_step {
    CSQLITEFILES_WRITE = 1,
    CSQLITEFILES_TRUNCATE = 2,
    CSQLITEFILES_SYNC = 3,
};

// Told each step before it is done. Returns 0 to allow it, or the SQLite error to fail with.
// Called on whatever thread uses the database.
typedef int (*csqlitefiles_before)(const char *path, enum csqlitefiles_step step);

// Makes it the default file system of this process. Databases that are open already keep theirs.
// Returns 0 or a SQLite error. MUST be called once at most.
int csqlitefiles_install(csqlitefiles_before before);

// Makes SQLite create its temporary files in `folder`. MUST be called while no database is in use.
void csqlitefiles_set_temporary_folder(const char *folder);

#endif
