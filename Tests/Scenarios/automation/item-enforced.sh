#!/bin/bash
# The automation undoes a change of an item that the site enforces, and leaves another one beside it.
# state: 3+1
# deadline: 10

config=/etc/containerd/config.toml
automation_on
easel site set --enforce $config
on lab4 "echo '# mine' | tee -a $config >>/etc/sysctl.d/90-easel.conf; systemctl stop easel-routes"
repaired_unasked
diagnosed Changed "90-easel.conf was changed (on lab4)"
not host_has lab4 $config mine
easel site set --enforce none
repaired
