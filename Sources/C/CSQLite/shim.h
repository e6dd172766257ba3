/* SQLite, which holds the record store and raw events. */
#include <sqlite3.h>
