/* Datagrams that a machine's own firewall cannot drop, because packet sockets bypass it. */
#include "agent.h"
#include <err.h>
#include <ifaddrs.h>
#include <linux/filter.h>
#include <linux/if_packet.h>
#include <net/if.h>
#include <netinet/ether.h>
#include <string.h>

int open_past_firewall(int port) {
  struct sock_filter rules[] = {
    BPF_STMT(BPF_LD | BPF_B | BPF_ABS, SKF_AD_OFF + SKF_AD_PKTTYPE),
    BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, PACKET_BROADCAST, 5, 0),
    BPF_STMT(BPF_LD | BPF_B | BPF_ABS, offsetof(struct headers, ip.protocol)),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, IPPROTO_UDP, 0, 3),
    BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(struct headers, udp.dest)),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, port, 0, 1),
    BPF_STMT(BPF_RET | BPF_K, IP_MAXPACKET),
    BPF_STMT(BPF_RET | BPF_K, 0),
  };
  struct sock_fprog filter = { sizeof rules / sizeof *rules, rules };
  int yes = 1, packets = socket(AF_PACKET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, htons(ETH_P_IP));
  if (packets < 0 || setsockopt(packets, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) < 0)
    err(1, "can't open a packet socket");
  setsockopt(packets, SOL_SOCKET, SO_TIMESTAMPNS, &yes, sizeof yes);
  return packets;
}

/* The path from the interface that has the address `from`. Its index is 0 if there is none. */
static struct path find_path(struct in_addr from, struct in_addr to, const char *next_hop, in_addr_t *mask) {
  struct path path = { .link.ether_type = htons(ETH_P_IP), .from = from, .to = to };
  struct ifaddrs *all;
  if (!ether_aton_r(next_hop, (struct ether_addr *)path.link.ether_dhost) || getifaddrs(&all) < 0) return path;
  for (struct ifaddrs *one = all; one != NULL; one = one->ifa_next) {
    struct sockaddr_in *own = (struct sockaddr_in *)one->ifa_addr;
    if (!own || own->sin_family != AF_INET || own->sin_addr.s_addr != from.s_addr) continue;
    path.interface = if_nametoindex(one->ifa_name);
    *mask = ((struct sockaddr_in *)one->ifa_netmask)->sin_addr.s_addr;
  }
  for (struct ifaddrs *one = all; one != NULL; one = one->ifa_next) {
    struct sockaddr_ll *own = (struct sockaddr_ll *)one->ifa_addr;
    if (own && own->sll_family == AF_PACKET && own->sll_ifindex == path.interface)
      memcpy(path.link.ether_shost, own->sll_addr, ETH_ALEN);
  }
  freeifaddrs(all);
  return path;
}

struct path own_path(struct in_addr from, struct in_addr to, const char *next_hop) {
  in_addr_t mask;
  return find_path(from, to, next_hop, &mask);
}

/*
 * A path with addresses that no machine has: from the subnet's lowest address, and to its broadcast
 * address if `to` is in it. Reverse path filters and Docker's isolation accept those, and no interface changes.
 */
struct path second_path(struct in_addr from, struct in_addr to, const char *next_hop, int is_unicast) {
  in_addr_t mask = 0;
  struct path path = find_path(from, to, next_hop, &mask);
  memcpy(path.link.ether_shost, "\x06\x62", 2);
  memcpy(path.link.ether_shost + 2, &from, sizeof from);
  path.from.s_addr &= mask;
  if (!is_unicast && (to.s_addr & mask) == path.from.s_addr) path.to.s_addr |= ~mask;
  return path;
}

/* RFC 1071. */
static uint16_t checksum(const struct iphdr *header) {
  uint16_t words[sizeof *header / 2];
  uint32_t sum = 0;
  memcpy(words, header, sizeof words);
  for (size_t index = 0; index < sizeof words / 2; index++) sum += words[index];
  while (sum >> 16) sum = (sum & 0xffff) + (sum >> 16);
  return ~sum;
}

void send_past_firewall(const struct path *path, int port, struct iovec data) {
  static int frames = -1;
  if (frames < 0) frames = socket(AF_PACKET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  struct headers headers = {
    .ip = { .version = 4, .ihl = 5, .tot_len = htons(sizeof headers + data.iov_len), .ttl = IPDEFTTL,
            .protocol = IPPROTO_UDP, .saddr = path->from.s_addr, .daddr = path->to.s_addr },
    .udp = { .source = htons(port), .dest = htons(port), .len = htons(sizeof headers.udp + data.iov_len) },
  };
  struct sockaddr_ll link = { .sll_family = AF_PACKET, .sll_protocol = htons(ETH_P_IP),
                              .sll_ifindex = path->interface, .sll_halen = ETH_ALEN };
  struct iovec parts[] = { { (void *)&path->link, sizeof path->link }, { &headers, sizeof headers }, data };
  struct msghdr message = { .msg_name = &link, .msg_namelen = sizeof link, .msg_iov = parts, .msg_iovlen = 3 };
  headers.ip.check = checksum(&headers.ip);
  sendmsg(frames, &message, 0);
}
