#!/bin/bash
# A second box without a TPM has joined by a code, and was updated on its way to becoming a worker.
# state: box-updated
# deadline: 90

build() {
  box_installed box2
  box_joined box2
  open_clusters
  press box1 +
  see box1 'How many machines'
  press box1 Tab
  type_in box1 1
  press box1 C-n
  confirm_plan Scale
  see box1 "(scale pool) of $CLUSTER Running" 120
  log_out box1
  ends_as Succeeded
  equal "the Ready nodes" "$(kubectl get nodes --no-headers | grep -c ' Ready')" 2
  equal "box2's image" "$(image_of box2)" "$(image_of box1)"
}
