# Copy this file to box.yaml on the stick, and the box asks nothing. Only the password is required.
disk: auto                  # the only empty disk; or a name in /dev/disk/by-id or by-path, which is erased without a question
password: ""                # of the box's console; at least 8 characters
# hostname: shop-1
# interface: enp1s0         # default: every wired one; with an address or a VLAN, the first
# address: 192.0.2.10/24    # default: DHCP
# gateway: 192.0.2.1
# vlan: 20
# dns: [192.0.2.1]
# ntp: [192.0.2.1]
# proxy: http://192.0.2.2:3128
# site: true                # start a site on this box, or
# join: CODE                # join one, with the code of "easel host invite"
