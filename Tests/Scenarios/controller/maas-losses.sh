#!/bin/bash
# Without its site, the cluster replaces the control plane that ran its controllers, and a dead worker.
# state: maas
# deadline: 20
# groups: maas

created "$SECOND"
controllers_cut
worker_replaced_alone
