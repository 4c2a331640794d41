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
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, PACKET_HOST, 0, 5),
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

static int interface_with(struct in_addr address) {
  struct ifaddrs *all;
  int index = 0;
  if (getifaddrs(&all) < 0) return 0;
  for (struct ifaddrs *one = all; one != NULL; one = one->ifa_next) {
    struct sockaddr_in *own = (struct sockaddr_in *)one->ifa_addr;
    if (own && own->sin_family == AF_INET && own->sin_addr.s_addr == address.s_addr) index = if_nametoindex(one->ifa_name);
  }
  freeifaddrs(all);
  return index;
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

void send_past_firewall(int packets, struct in_addr from, struct sockaddr_in to, const char *next_hop, struct iovec data) {
  struct headers headers = {
    .ip = { .version = 4, .ihl = 5, .tot_len = htons(sizeof headers + data.iov_len), .ttl = IPDEFTTL,
            .protocol = IPPROTO_UDP, .saddr = from.s_addr, .daddr = to.sin_addr.s_addr },
    .udp = { .source = to.sin_port, .dest = to.sin_port, .len = htons(sizeof headers.udp + data.iov_len) },
  };
  struct sockaddr_ll link = { .sll_family = AF_PACKET, .sll_protocol = htons(ETH_P_IP),
                              .sll_ifindex = interface_with(from), .sll_halen = ETH_ALEN };
  struct iovec parts[] = { { &headers, sizeof headers }, data };
  struct msghdr message = { .msg_name = &link, .msg_namelen = sizeof link, .msg_iov = parts, .msg_iovlen = 2 };
  headers.ip.check = checksum(&headers.ip);
  if (ether_aton_r(next_hop, (struct ether_addr *)link.sll_addr)) sendmsg(packets, &message, 0);
}
