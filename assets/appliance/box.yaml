# Copy this file to box.yaml on the stick, and the box asks nothing. Only the password is required.
disk: auto                  # the only empty disk; or a name in /dev/disk/by-id or by-path, which is erased without a question
# disk: {bus: nvme, maxSize: 500GB}     # or the one disk with that serial, bus, minSize and maxSize, also if it has data
password: ""                # of the box's console; at least 8 characters
# keyboard: de
# hostname: shop-1
# interface: enp1s0         # default: every wired one; with an address or a VLAN, the first
# address: 192.0.2.10/24    # default: DHCP
# gateway: 192.0.2.1
# vlan: 20
# bond: [enp1s0, enp2s0]    # in the place of interface
# bondMode: 802.3ad         # default: active-backup
# secondInterface: enp3s0
# secondAddress: 198.51.100.10/24       # default: DHCP
# routes: [10.0.0.0/8 via 198.51.100.1]
# dns: [192.0.2.1]
# ntp: [192.0.2.1]
# proxy: http://192.0.2.2:3128
# dataDisks:                # each is erased, encrypted, and mounted at each boot
#   - {disk: {serial: S4EWNX0R123456}, mount: /var/lib/longhorn}
# site: true                # start a site on this box, or
# join: CODE                # join one, with the code of "easel host invite"
# fleet: {url: "git@git.example:shops", name: lyon, id: 0123456789abcdef0123}   # with site: true; without url, by stick
