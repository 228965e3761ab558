#include "CSys.h"

#include <linux/rtnetlink.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

// getifaddrs does not tell an address's flags (rtnetlink(7)).
int csys_leased_addresses(uint32_t *addresses, int capacity) {
  struct {
    struct nlmsghdr header;
    struct ifaddrmsg body;
  } request = {{.nlmsg_len = sizeof request, .nlmsg_type = RTM_GETADDR, .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP}, {.ifa_family = AF_INET}};
  struct nlmsghdr buffer[2048];
  int count = 0, fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
  if (fd < 0) return 0;
  if (send(fd, &request, sizeof request, 0) < 0) goto done;
  for (int size; (size = (int)recv(fd, buffer, sizeof buffer, 0)) > 0;) {
    for (struct nlmsghdr *message = buffer; NLMSG_OK(message, size); message = NLMSG_NEXT(message, size)) {
      if (message->nlmsg_type != RTM_NEWADDR) goto done;
      struct ifaddrmsg *address = NLMSG_DATA(message);
      if (address->ifa_flags & IFA_F_PERMANENT) continue;
      int rest = (int)IFA_PAYLOAD(message);
      for (struct rtattr *attribute = IFA_RTA(address); RTA_OK(attribute, rest); attribute = RTA_NEXT(attribute, rest)) {
        if (attribute->rta_type == IFA_LOCAL && count < capacity) memcpy(&addresses[count++], RTA_DATA(attribute), 4);
      }
    }
  }
done:
  close(fd);
  return count;
}
