/* libpq, the client of PostgreSQL, which can hold raw events. It is not linked: `LazyLibrary` loads it. */
#include <dlfcn.h>

#if __has_include(<postgresql/libpq-fe.h>)
#include <postgresql/libpq-fe.h>
#else
#include <libpq-fe.h>
#endif

#define CPOSTGRES_FUNCTIONS(each) \
    each(PQclear) each(PQconnectdbParams) each(PQconninfoFree) each(PQconninfoParse) \
    each(PQconsumeInput) each(PQerrorMessage) each(PQfinish) each(PQfreemem) \
    each(PQgetCopyData) each(PQgetResult) each(PQisBusy) each(PQputCopyData) \
    each(PQputCopyEnd) each(PQresultErrorField) each(PQresultStatus) each(PQsendQuery) \
    each(PQsetNoticeProcessor) each(PQsocket) each(PQstatus) each(PQtransactionStatus)

#define CPOSTGRES_FIELD(name) __typeof__(&name) name;
#define CPOSTGRES_ADDRESS(name) (__typeof__(&name))dlsym(NULL, #name),

typedef struct {
    CPOSTGRES_FUNCTIONS(CPOSTGRES_FIELD)
} cpostgres_functions;

/* Looks up the functions of the loaded library. */
static inline cpostgres_functions cpostgres_find(void) {
    return (cpostgres_functions){CPOSTGRES_FUNCTIONS(CPOSTGRES_ADDRESS)};
}
