# saved.sh: a lab that is switched off, with its site and boxes, kept under a name; sourced by lab.sh.
# shellcheck shell=bash

# Large files that are replaced, but never written in place. A restored lab has hard links to them, and copies of all others.
SHARED_FILES=(-type f -size +256k '(' -perm -u+x -o -name '*.tar' -o -path '*/content/*' -o -path '*/io.containerd.content.*'
  -o -path '*/io.containerd.snapshotter.*/snapshots/*' -o -path '*/test/out-*' ')')

saved_dir() {
  [[ $1 =~ ^[a-z0-9][a-z0-9+.-]*$ ]] || die "the name of a saved state has only the characters a-z0-9+.-, unlike '$1'"
  echo "$LAB_SAVED/$1"
}

# A save changes the links of all states.
lock_saved() {
  mkdir -p "$LAB_SAVED"
  exec 9<"$LAB_SAVED"
  flock "$1" 9
}

# lab_save NAME: pulls the plugs and moves the lab's files away, so the lab is down afterwards.
lab_save() {
  local target
  target=$(saved_dir "$1")
  [[ -f $LAB_STATE/lab-env ]] || die "not up"
  lab_locked
  lab_stop
  find "$LAB_STATE" -maxdepth 3 '(' -name '*.pid' -o -type s ')' -delete
  lock_saved --exclusive
  rm -rf "$target"
  mv -T "$LAB_STATE" "$target"
  # All hosts and states have the same programs and images.
  (cd "$LAB_SAVED" && find . "${SHARED_FILES[@]}" -print0 | xargs -0r hardlink --quiet --method memcmp --ignore-time --keep-oldest)
  touch "$target/saved"
}

# lab_restore NAME: replaces the lab by that state. `lab.sh up` then boots its hosts.
lab_restore() {
  local source written
  source=$(saved_dir "$1")
  lock_saved --shared
  [[ -f $source/saved ]] || die "there is no saved state '$1'"
  written=$(cd "$source" && find . "${SHARED_FILES[@]}" -newer saved -print -quit)
  if [[ -n $written ]]; then
    rm "$source/saved"
    die "a lab has written $written in place, and so has changed the saved state '$1'; save it again"
  fi
  lab_down
  cp --archive --link "$source" "$LAB_STATE"
  (cd "$source" && find . -type f ! '(' "${SHARED_FILES[@]}" ')' -print0 |
    xargs -0r cp --archive --parents --sparse=always --remove-destination --target-directory "$LAB_STATE")
  rm "$LAB_STATE/saved"
}
