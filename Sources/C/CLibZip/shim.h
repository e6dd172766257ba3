/* libzip, which unpacks Excel workbooks. */
#include <zip.h>
