#include "CAssets.h"

static const char schemas[] = {
#embed "../../assets/kubernetes-schemas.txt"
    , 0};

const char *cassets_kubernetes_schemas(void) { return schemas; }
