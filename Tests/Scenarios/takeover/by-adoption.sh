#!/bin/bash
# Without a backup, box2 becomes the site by adopting its own cluster.
# state: site-on-stick
# deadline: 60

menu_of box2
press box2 t
see box2 'adopt the cluster'
press box2 a
see box2 "Adopt this box's cluster"
press box2 Tab Enter
is_the_site
cluster_managed
