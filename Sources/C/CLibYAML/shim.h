/* libyaml, which parses files of flags and drills. */
#include <yaml.h>
