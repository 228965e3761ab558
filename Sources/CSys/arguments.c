#include "CSys.h"

static char **arguments;

// glibc passes the arguments of main to each constructor.
__attribute__((constructor)) static void keep_arguments(int count, char **values) {
  (void)count;
  arguments = values;
}

const char *csys_argument(int index) { return arguments[index]; }
