#!/bin/bash
# A stuck drain, a refused key and a failed deployment are diagnosed. After the loss of all machines, a backup is restored on new ones.
# state: maas
# deadline: 20
# groups: maas day-two

single_created
drain_diagnosed
key_diagnosed
deployment_diagnosed
restored
