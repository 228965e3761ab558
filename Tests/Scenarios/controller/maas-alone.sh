#!/bin/bash
# Without its site, the cluster is upgraded and scaled through its own definition, and by the autoscaler. The site then follows.
# state: maas
# deadline: 20
# groups: maas

created "$SECOND"
edited_alone
autoscaled_alone
followed
