# architectures.sh: the names of this machine's architecture and of the other one, and where their files are; sourced.
# shellcheck shell=bash disable=SC2034 # the scripts use the variables
own_machine=$(uname -m)
case $own_machine in
  x86_64) other_machine=aarch64 ;;
  *) other_machine=x86_64 ;;
esac
cross_cache=${EASEL_CROSS_CACHE:-/var/cache/easel-cross}

# Each takes a name as `uname -m` prints it.
debian_architecture() { if [[ $1 == x86_64 ]]; then echo amd64; else echo arm64; fi; }
programs_of() { if [[ $1 == "$own_machine" ]]; then echo bin; else echo "bin/$1"; fi; }
# The tree with the libraries that the programs are linked against.
root_of() { [[ $1 == "$own_machine" ]] || echo "$cross_cache/sysroot"; }
