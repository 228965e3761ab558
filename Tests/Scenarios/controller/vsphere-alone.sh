#!/bin/bash
# Without its site, the cluster is upgraded and scaled through its own definition, and by the autoscaler. The site then follows.
# state: vsphere
# deadline: 20
# groups: vsphere

created "$SECOND"
edited_alone
autoscaled_alone
followed
