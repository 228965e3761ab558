#!/bin/bash
# box1 runs a cluster that the wizard has created with its defaults, and so with the profile edge. It serves a page and a database.
# state: edge-image
# deadline: 60

build() {
  new_box
  log_in box1
  press box1 s
  see box1 'Hosts 1, 1 ready' $((2 * BOOT_LIMIT))
  press box1 c
  see box1 'Step 1 of 5'
  press box1 C-n
  see box1 '\(\*\) edge +with storage, ingress and metrics'
  type_in box1 "$CLUSTER"
  for number in 3 4 5; do
    press box1 C-n
    see box1 "Step $number of 5"
  done
  press box1 C-n
  confirm_plan Create
  succeeds "create cluster $CLUSTER"

  easel get cluster "$CLUSTER" -o json | jq --arg image "$POSTGRES" '.spec.settings.images = [$image]' | easel apply -f - --yes --wait
  shop_deployed
  eventually $((2 * BOOT_LIMIT)) "the page's pod" inside page 'echo Open today >/data/index.html'
  shop_is_open
}
resume() {
  boxes_resumed
  shop_is_open
}
