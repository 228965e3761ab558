# The operating system of a box. Build it with: easel appliance build FOLDER --to out
name: {name}
version: 1                  # raise it for each update
kubernetes: {kubernetes}           # a minor for its newest patch release, or a full version
keys: {keys}

packages: []                # more packages of Debian 13, such as open-iscsi
# All that is in the folder files/ beside this file is copied into the root.

# keyboard: us              # the layout of the installer and of new boxes, such as de, fr or gb

# profile: ../shop-stack    # for a site on the box, with its images
# images: []                # more container images to preload
# content: [/media/stick]   # folders of "easel content pull" to preload; with Kubernetes in them, none is downloaded

# sshKeys: []               # public keys that open the box's console over SSH
# shell: false              # true gives those keys, and the console, a root shell
