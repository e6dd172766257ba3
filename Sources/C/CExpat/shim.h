/* Expat, which parses the XML of Excel workbooks. */
#include <expat.h>
