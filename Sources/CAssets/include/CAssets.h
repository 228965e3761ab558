#pragma once
#include <stddef.h>

/// A file that is built into the program.
typedef struct {
  const char *_Nonnull name;
  const unsigned char *_Nonnull bytes;
  size_t size;
} cassets_file;

/// The theme files that are built in; how many is put in `count`.
const cassets_file *_Nonnull cassets_themes(size_t *_Nonnull count);

/// The files of assets/appliance, named by their paths there.
const cassets_file *_Nonnull cassets_appliance(size_t *_Nonnull count);

/// The files of assets/packs.
const cassets_file *_Nonnull cassets_packs(size_t *_Nonnull count);

