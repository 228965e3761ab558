#include "CAssets.h"

static const unsigned char files_txt[] = {
#embed "../../assets/appliance/files.txt"
};
static const unsigned char appliance_yaml[] = {
#embed "../../assets/appliance/appliance.yaml"
};
static const unsigned char box_yaml[] = {
#embed "../../assets/appliance/box.yaml"
};
static const unsigned char keyboards_txt[] = {
#embed "../../assets/appliance/keyboards.txt"
};
static const unsigned char forge_check_sh[] = {
#embed "../../assets/appliance/forge/check.sh"
};
static const unsigned char forge_installer_sh[] = {
#embed "../../assets/appliance/forge/installer.sh"
};
static const unsigned char forge_postinst_sh[] = {
#embed "../../assets/appliance/forge/postinst.sh"
};
static const unsigned char forge_tools_sh[] = {
#embed "../../assets/appliance/forge/tools.sh"
};
static const unsigned char box_common_sh[] = {
#embed "../../assets/appliance/box/common.sh"
};
static const unsigned char box_data_disks_sh[] = {
#embed "../../assets/appliance/box/data-disks.sh"
};
static const unsigned char box_etc_changes_sh[] = {
#embed "../../assets/appliance/box/etc-changes.sh"
};
static const unsigned char box_factory_reset_sh[] = {
#embed "../../assets/appliance/box/factory-reset.sh"
};
static const unsigned char box_health_sh[] = {
#embed "../../assets/appliance/box/health.sh"
};
static const unsigned char box_initrd_sh[] = {
#embed "../../assets/appliance/box/initrd.sh"
};
static const unsigned char box_install_sh[] = {
#embed "../../assets/appliance/box/install.sh"
};
static const unsigned char box_join_sh[] = {
#embed "../../assets/appliance/box/join.sh"
};
static const unsigned char box_keyboard_sh[] = {
#embed "../../assets/appliance/box/keyboard.sh"
};
static const unsigned char box_open_data_sh[] = {
#embed "../../assets/appliance/box/open-data.sh"
};
static const unsigned char box_populate_sh[] = {
#embed "../../assets/appliance/box/populate.sh"
};
static const unsigned char box_seed_sh[] = {
#embed "../../assets/appliance/box/seed.sh"
};
static const unsigned char box_sticks_sh[] = {
#embed "../../assets/appliance/box/sticks.sh"
};
static const unsigned char box_update_sh[] = {
#embed "../../assets/appliance/box/update.sh"
};

static const cassets_file files[] = {
    {"files.txt", files_txt, sizeof files_txt},
    {"appliance.yaml", appliance_yaml, sizeof appliance_yaml},
    {"box.yaml", box_yaml, sizeof box_yaml},
    {"keyboards.txt", keyboards_txt, sizeof keyboards_txt},
    {"forge/check.sh", forge_check_sh, sizeof forge_check_sh},
    {"forge/installer.sh", forge_installer_sh, sizeof forge_installer_sh},
    {"forge/postinst.sh", forge_postinst_sh, sizeof forge_postinst_sh},
    {"forge/tools.sh", forge_tools_sh, sizeof forge_tools_sh},
    {"box/common.sh", box_common_sh, sizeof box_common_sh},
    {"box/data-disks.sh", box_data_disks_sh, sizeof box_data_disks_sh},
    {"box/etc-changes.sh", box_etc_changes_sh, sizeof box_etc_changes_sh},
    {"box/factory-reset.sh", box_factory_reset_sh, sizeof box_factory_reset_sh},
    {"box/health.sh", box_health_sh, sizeof box_health_sh},
    {"box/initrd.sh", box_initrd_sh, sizeof box_initrd_sh},
    {"box/install.sh", box_install_sh, sizeof box_install_sh},
    {"box/join.sh", box_join_sh, sizeof box_join_sh},
    {"box/keyboard.sh", box_keyboard_sh, sizeof box_keyboard_sh},
    {"box/open-data.sh", box_open_data_sh, sizeof box_open_data_sh},
    {"box/populate.sh", box_populate_sh, sizeof box_populate_sh},
    {"box/seed.sh", box_seed_sh, sizeof box_seed_sh},
    {"box/sticks.sh", box_sticks_sh, sizeof box_sticks_sh},
    {"box/update.sh", box_update_sh, sizeof box_update_sh},
};

const cassets_file *cassets_appliance(size_t *count) {
  *count = sizeof files / sizeof files[0];
  return files;
}
