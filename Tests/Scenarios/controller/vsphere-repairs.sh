#!/bin/bash
# A stuck drain is diagnosed. After the loss of all machines, a backup is restored on new ones.
# state: vsphere
# deadline: 20
# groups: vsphere day-two

single_created
drain_diagnosed
restored
