#!/bin/bash
# In vSphere, 3 + 2 machines are created although the pivot is killed, upgraded while an application answers, and deleted.
# state: vsphere
# deadline: 20
# groups: vsphere

created "$FIRST"
upgraded
removed
