#!/bin/bash
# A viewer and an operator log in by name and by key, and are refused what their roles do not allow. The audit log names them. A wrong
# password and a removed user are refused, also after a reboot.
# state: box
# deadline: 45

password_of() { echo "password of $1"; }
# is_audited PATTERN
is_audited() { easel audit list | has "$1"; }
maintenance() { easel get host box1 -o json | jq '.spec.maintenance == true'; }

# remotely NAME WORD...: with that user's key. The client runs on the box too, as its time limits would be too short for the slowed clock.
remotely() { on box1 easel --site "ssh://root@$1" "${@:2}"; }
new_key() {
  on box1 "mkdir -p /root/.ssh && cd /root/.ssh && ssh-keygen -q -t ed25519 -N '' -C $1@laptop -f $1 && cat >>config && cat $1.pub" <<END
Host $1
  HostName 127.0.0.1
  IdentityFile /root/.ssh/$1
  StrictHostKeyChecking accept-new
END
}

leave_page() { press box1 Escape && see box1 'Enter (menu|log in)'; }
# user_added NAME ROLE KEY...: the keys choose the role.
user_added() {
  local key
  key=$(new_key "$1") && menu_of box1 && press box1 U n && see box1 'Name +Role' && answer box1 "$1" && press box1 "${@:3}" &&
    answer box1 "" "$(password_of "$1")" "$(password_of "$1")" && see box1 "$1 \($2\).*Add an SSH key" 180 &&
    press box1 k && see box1 'Public key' && answer box1 "$key" && see box1 "Remove the key .* $1@laptop" 180 && leave_page
}
# tries NAME PASSWORD
tries() { see box1 'Enter log in' "$BOOT_LIMIT" && answer box1 "" && see box1 'Name .*Password' && answer box1 "$1" "$2"; }
# logs_in NAME ROLE [PASSWORD]
logs_in() { tries "$1" "${3:-$(password_of "$1")}" && see box1 "$1 \($2\).*Log out" 180; }
is_refused() { tries "$1" "$2" && see box1 'the name or the password is wrong' 180 && leave_page; }
open_hosts() { press box1 s && see box1 '2 ?Clusters' 120 && press box1 3 && see box1 '> box1 Ready' "$BOOT_LIMIT"; }

user_added vera viewer Space
user_added otto operator Down Space
menu_of box1
press box1 l
is_audited 'admin +(change user) .*(vera: viewer), 1 SSH keys'
is_audited 'admin +(change user) .*(otto: operator), 1 SSH keys'

is_refused vera "$PASSWORD"
logs_in vera viewer
see box1 'Reboot +needs an operator'
open_hosts
press box1 m
see box1 'needs an operator.*(you are vera)'
log_out box1
remotely vera get hosts | contains box1
exits 3 remotely vera host maintenance box1 on | has 'needs the role (operator)'
is_audited 'vera \(127.0.0.1\) +refuse'
equal "the maintenance of box1" "$(maintenance)" false

logs_in otto operator
see box1 'Users and their SSH keys +needs an administrator'
open_hosts
press box1 J
see box1 'needs an administrator.*(you are otto)'
press box1 m
see box1 '> Cancel < \[ Turn on \]'
press box1 Tab Enter
see box1 '> box1 Maintenance' 120
log_out box1
equal "the maintenance of box1" "$(maintenance)" true
is_audited 'otto +maintenance +Host/box1'
exits 3 remotely otto site set --repair off | has 'needs the role (administrator)'
is_audited 'otto \(127.0.0.1\) +refuse'
equal "the site's repairs" "$(easel site show -o json | jq -r .spec.automation.repair)" drift

logs_in admin administrator "$PASSWORD"
press box1 U
choose box1 '(vera: viewer)'
see box1 'Remove the user'
press box1 D
see box1 'Their password and their keys stop working'
press box1 Tab Enter
see box1 'Add a user' 180
not screen_has box1 vera
leave_page
menu_of box1
press box1 l
is_audited 'admin +(change user) .*(vera: removed)'
is_refused vera "$(password_of vera)"

boots=$(boots_of box1)
logs_in otto operator
press box1 b
see box1 'Its pods stop without a drain'
press box1 Tab Enter
eventually "$BOOT_LIMIT" "the reboot" has_booted_since "$boots"
is_refused vera "$(password_of vera)"
is_refused otto "$PASSWORD"
logs_in otto operator
eventually "$BOOT_LIMIT" "sshd starting" on box1 true
remotely otto get hosts | contains box1
not remotely vera get hosts 2>&1 | contains 'Permission denied'
is_audited 'vera \(127.0.0.1\) +refuse'
easel audit verify
