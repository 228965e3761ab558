#!/bin/sh
# Connects a host to the site that has invited it, by a reverse OpenSSH tunnel to an sshd of its own. For boxes and any other Linux.
#   install   fetches the agent, and starts easel-join.service (a box has both)
#   run       registers, waits to be accepted, and holds the tunnel until it breaks
#   leave     removes what it has written
# /etc/easel-join has the invitation's key, and in `site` the user, address, port and host key digest of the site.
set -eu
umask 077
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/easel/local/bin LC_ALL=C
config=/etc/easel-join state=/var/lib/easel-join runtime=/run/easel-join unit=/etc/systemd/system/easel-join.service
local_port=7423
read -r user address port digest <$config/site

is_box() { [ -e /usr/lib/easel/update ]; }

# status STATE MESSAGE: for the box's screen and the journal.
status() {
  mkdir -p $runtime
  [ "$(cat $runtime/status 2>/dev/null)" = "$1 $2" ] || echo "$2"
  echo "$1 $2" >$runtime/status.new
  mv $runtime/status.new $runtime/status
}

fail() { status error "$1"; exit 1; }

# The last line of ssh's errors. At its log level here, ssh ends silently when the site stops responding.
last_error() { tr -d '\r' | awk 'NF { line = $0 } END { print line ? line : "the connection was lost" }'; }

# dial KEY SSH-ARGUMENT...
dial() {
  key=$1
  shift
  ssh -F /dev/null -T -i "$key" -l "$user" -p "$port" -o IdentitiesOnly=yes -o IdentityAgent=none -o BatchMode=yes -o LogLevel=ERROR \
    -o HostKeyAlias=easel-site -o UserKnownHostsFile=$config/known_hosts -o GlobalKnownHostsFile=/dev/null -o StrictHostKeyChecking=yes \
    -o ConnectTimeout=20 -o ServerAliveInterval=10 -o ServerAliveCountMax=3 -o ExitOnForwardFailure=yes "$@" </dev/null
}

# A typed code has only a digest of the site's key.
verify_site() {
  [ ! -s $config/known_hosts ] || return 0
  key=$(ssh-keyscan -T 20 -t ed25519 -p "$port" "$address" 2>/dev/null | awk '$2 == "ssh-ed25519" { print $3 }')
  [ -n "$key" ] || fail "no site responds at $address port $port: check the network, and that the invitation is still open"
  [ "$(printf %s "$key" | sha256sum | cut -c 1-15)" = "$digest" ] || fail "the code is not from the site at $address: check it for typing errors"
  echo "easel-site ssh-ed25519 $key" >$config/known_hosts
}

# A clone of a disk has the key of the original, but another machine ID or product UUID.
ensure_identity() {
  mkdir -p $state
  machine=$(cat /etc/machine-id /sys/class/dmi/id/product_uuid 2>/dev/null | sha256sum)
  if [ "$(cat $state/machine 2>/dev/null)" != "$machine" ]; then
    rm -f $state/key $state/key.pub $state/authorized_keys
    ssh-keygen -q -t ed25519 -N '' -C '' -f $state/key
    sync
    echo "$machine" >$state/machine
  fi
  mkdir -p $runtime
  ssh-keygen -lf $state/key.pub | cut -d ' ' -f 2 >$runtime/fingerprint
}

own_address() {
  site=$(getent ahostsv4 "$address" | awk 'NR == 1 { print $1 }')
  { ip -4 route get "${site:-$address}" | sed -n 's/.* src \([0-9.]*\).*/\1/p'; ip -4 -o address show scope global | awk '{ print $4 }'; } 2>/dev/null |
    sed '/^127\./d; s,/.*,,' | head -n 1
}

register() {
  name=$(uname -n | tr -c 'A-Za-z0-9.\n' -)
  if reply=$(dial $config/invitation "$address" register "$name" "$(own_address)" "$(cut -d ' ' -f 2 $state/key.pub)" 2>&1); then
    status pending "waiting to be accepted as $reply; fingerprint $(cat $runtime/fingerprint)"
  else
    case $reply in
      *"Permission denied"*) fail "the site does not know this invitation: check the code, or ask for a new one" ;;
      *) fail "$(echo "$reply" | last_error)" ;;
    esac
  fi
}

# report MESSAGE: an error that the site should show too.
report() {
  dial $state/key "$address" report "$1" >/dev/null 2>&1 || true
  fail "$1"
}

# The host's own sshd may be off or refuse root. This one admits only the site's key, which can only start the agent.
start_sshd() {
  sshd=$(command -v sshd) || report "sshd is not installed on the host: install the OpenSSH server"
  agent=$(command -v easel-agent) || report "the agent is not installed on the host: run the invitation's line again"
  echo "restrict,command=\"$agent forced-command\" ssh-ed25519 $1" >$state/authorized_keys
  mkdir -p /run/sshd
  chmod 755 /run/sshd
  # Without PAM, sshd refuses the keys of a locked account.
  pam=no
  if grep -qs '^root:!' /etc/shadow; then pam=yes; fi
  "$sshd" -f /dev/null -h $state/key -o ListenAddress=127.0.0.1:$local_port -o PidFile=$runtime/sshd.pid -o UsePAM=$pam \
    -o AuthorizedKeysFile=$state/authorized_keys -o AuthenticationMethods=publickey -o AllowUsers=root -o DisableForwarding=yes \
    -o PermitRootLogin=forced-commands-only -o MaxSessions=64 -o LogLevel=ERROR 2>$runtime/error ||
    report "the host's sshd did not start: $(tail -n 1 $runtime/error)"
}

# The addresses that show the site's key, in the private subnets where this host has a lease: at most 1,024 of each. After ten searches,
# there is one every ten minutes.
search_subnets() {
  searches=$(cat $runtime/searches 2>/dev/null || echo 0)
  [ "$searches" -lt 10 ] || [ -n "$(find $runtime/searches -mmin +10)" ] || return 0
  echo $((searches + 1)) >$runtime/searches
  ip -4 -o address show dynamic | awk '$4 ~ /^(10|192\.168|172\.(1[6-9]|2[0-9]|3[01]))\./ {
      split($4, part, "[./]"); size = 2 ^ (32 - (part[5] < 22 ? 22 : part[5])); first = part[3] * 256 + part[4]; first -= first % size
      for (n = first + 1; n < first + size - 1; n++) print part[1] "." part[2] "." int(n / 256) "." n % 256
    }' | ssh-keyscan -T 4 -t ed25519 -p "$port" -f - 2>/dev/null | grep -F " $(cut -d ' ' -f 3 $config/known_hosts)" | sed 's/^\[//; s/[] ].*//'
}

# The site may have a new lease, or another box may have taken it over from a backup. Only that site has the key in known_hosts.
find_site() {
  for peer in $(search_subnets; cat $state/peers 2>/dev/null); do
    dial $state/key "$peer" connect >/dev/null 2>&1 || continue
    echo "$user $peer $port $digest" >$config/site.new
    sync $config/site.new
    mv $config/site.new $config/site
    address=$peer
    return 0
  done
  return 1
}

# keep_peers NAME PORT KEY ADDRESS...: the site's reply to connect.
keep_peers() {
  shift 3
  peers=$(printf '%s\n' "$@" | grep -E '^[0-9.]+$' || true)
  [ "$(cat $state/peers 2>/dev/null)" = "$peers" ] || echo "$peers" >$state/peers
}

run() {
  ensure_identity
  verify_site
  until reply=$(dial $state/key "$address" connect 2>$runtime/error); do
    if ! grep -q 'Permission denied' $runtime/error; then
      status error "the site does not respond: $(last_error <$runtime/error)"
      find_site || exit 1
      continue
    fi
    [ ! -e $state/authorized_keys ] || fail "the site does not know this host, or has removed it: join with a new invitation"
    register
    sleep 3
  done
  # shellcheck disable=SC2086 # name, port and the site's key
  set -- $reply
  keep_peers "$@"
  # shellcheck disable=SC2086 # the same words; systemd ends the loop with the unit
  if is_box; then while sleep 600; do reply=$(dial $state/key "$address" connect) && keep_peers $reply; done >/dev/null 2>&1 & fi
  rm -f $runtime/searches
  start_sshd "$3"
  trap 'kill "$(cat $runtime/sshd.pid)"' EXIT
  status connected "connected to the site at $address as $1"
  dial $state/key -N -R "127.0.0.1:$2:127.0.0.1:$local_port" "$address" 2>$runtime/error || true
  report "the tunnel has ended: $(last_error <$runtime/error)"
}

install() {
  [ -d /run/systemd/system ] || fail "this host does not run systemd"
  command -v sshd >/dev/null || fail "sshd is not installed: install the OpenSSH server, and run the line again"
  dial $config/invitation "$address" agent "$(uname -m)" "$(getconf LONG_BIT)" >$config/easel-agent
  chmod 700 $config/easel-agent
  $config/easel-agent install-unit --place
  rm -f $config/easel-agent $state/authorized_keys
  printf '%s\n' '[Unit]' 'Description=Connect this host to its Easel site' 'After=network.target easel-agent.service' 'StartLimitIntervalSec=0' \
    '[Service]' "ExecStart=/bin/sh $config/join run" 'Restart=always' 'RestartSec=5' '[Install]' 'WantedBy=multi-user.target' >$unit
  chmod 644 $unit
  systemctl daemon-reload
  systemctl enable --quiet easel-join.service
  systemctl stop easel-join.service
  ensure_identity
  register
  systemctl start easel-join.service
  echo "errors from now on: journalctl -u easel-join"
}

leave() {
  systemctl stop easel-join.service
  if is_box; then
    systemctl stop easel-agent.service
    rm -rf /var/lib/easel-agent
    systemctl start easel-agent.service
  else
    systemctl disable --quiet easel-join.service
    rm -f $unit
    easel-agent uninstall --purge
  fi
  rm -rf $config $state $runtime
}

case ${1:-} in
  install | run | leave) "$1" ;;
  *) echo "usage: join install|run|leave" >&2; exit 2 ;;
esac
