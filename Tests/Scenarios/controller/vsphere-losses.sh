#!/bin/bash
# Without its site, the cluster replaces the control plane that ran its controllers, and a dead worker.
# state: vsphere
# deadline: 20
# groups: vsphere

created "$SECOND"
controllers_cut
worker_replaced_alone
