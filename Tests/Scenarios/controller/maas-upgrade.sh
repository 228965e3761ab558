#!/bin/bash
# In MAAS, 3 + 2 machines are created although the pivot is killed, upgraded while an application answers, and deleted.
# state: maas
# deadline: 20
# groups: maas

created "$FIRST"
upgraded
removed
