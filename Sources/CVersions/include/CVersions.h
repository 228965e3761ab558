#pragma once

/// The text of assets/kubernetes-versions.json.
const char *_Nonnull cversions_table(void);
