#!/bin/bash
# box2 and box3 have dialled in to the site on box1.
# state: box
# deadline: 90

build() {
  for box in box2 box3; do
    box_installed $box
    box_joined $box
  done
}
