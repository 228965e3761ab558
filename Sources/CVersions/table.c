#include "CVersions.h"

static const char table[] = {
#embed "../../assets/kubernetes-versions.json"
    , 0};

const char *cversions_table(void) { return table; }
