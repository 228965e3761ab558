#define _GNU_SOURCE
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>

#include "CSys.h"

// A group of a directory service can list many thousands of members.
enum { ENTRY_BYTES = 1 << 22, MAX_GROUPS = 65536 };

int csys_user_name(uint32_t uid, char *name, size_t size) {
  struct passwd entry, *user = NULL;
  char strings[16384];
  getpwuid_r(uid, &entry, strings, sizeof strings, &user);
  return user && (size_t)snprintf(name, size, "%s", user->pw_name) < size ? 0 : -1;
}

int csys_user_in_group(uint32_t uid, const char *name) {
  struct passwd user_entry, *user = NULL;
  struct group group_entry, *group = NULL;
  char user_strings[16384], *group_strings = malloc(ENTRY_BYTES);
  gid_t *groups = malloc(MAX_GROUPS * sizeof *groups);
  int count = MAX_GROUPS, found = 0;
  getpwuid_r(uid, &user_entry, user_strings, sizeof user_strings, &user);
  if (group_strings) getgrnam_r(name, &group_entry, group_strings, ENTRY_BYTES, &group);
  if (user && group && groups && getgrouplist(user->pw_name, user->pw_gid, groups, &count) >= 0) {
    for (int index = 0; index < count; index++) found |= groups[index] == group->gr_gid;
  }
  free(groups);
  free(group_strings);
  return found;
}
