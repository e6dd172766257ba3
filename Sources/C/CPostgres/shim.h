/* libpq, the client of PostgreSQL, which can hold raw events. */
#include <libpq-fe.h>
