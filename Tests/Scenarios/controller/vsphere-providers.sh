#!/bin/bash
# A single machine gets a new system, and its providers are upgraded. A deleted agent is diagnosed, and a lost cluster is deleted.
# state: vsphere
# deadline: 20
# groups: vsphere day-two

single_created
single_rolled_out
providers_upgraded
agent_diagnosed
lost_and_removed
