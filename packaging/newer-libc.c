// Debian unstable's Swift runtime calls functions that came with glibc 2.38. With these, a program also starts on glibc 2.36.
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

// The versions of C23 differ only in that they read binary numbers.
long __isoc23_strtol(const char *text, char **end, int base) { return strtol(text, end, base); }

long long __isoc23_strtoll(const char *text, char **end, int base) { return strtoll(text, end, base); }

int __isoc23_sscanf(const char *text, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  int count = vsscanf(text, format, arguments);
  va_end(arguments);
  return count;
}

size_t strlcpy(char *to, const char *from, size_t size) {
  snprintf(to, size, "%s", from);
  return strlen(from);
}
