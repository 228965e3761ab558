#!/bin/bash
# A site with four free hosts and the content of both versions. Its automation is off.
# state: hosts
# deadline: 10

build() {
  easel site init --name lab
  repairs_off
  add_hosts
  easel content pull "$FIRST"
  easel content pull "$SECOND"
}
resume() {
  keep_engine
  eventually 60 "the site reaching its hosts" hosts_are_seen
}
