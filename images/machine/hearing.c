/* Reachability checks: agents send each other datagrams and record which ones arrive. */
#include "agent.h"
#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { MAX_SENDERS = 256, MAX_RECEIPTS = 1 << 16, MAX_BYTES = 1400 };

/* The header of a datagram. It is followed by a pattern that reveals flipped bits. */
struct head {
  uint32_t magic;
  uint32_t token;
  uint32_t sequence;
  uint32_t bytes;
  int64_t sent_ns;
};

struct sender {
  char number[24];
  struct in_addr from;
  struct sockaddr_in to;
  char next_hop[18];
  /* Every nth datagram takes the second path. 0 is none. */
  unsigned every;
  struct path second;
  struct head head;
  uint32_t count;
  int64_t gap_ns;
  int64_t next_ns;
};

struct receipt {
  uint32_t from;
  struct head head;
  int64_t received_ns;
  int intact;
};

static const uint32_t magic = 0x4b535442;
static int hearing = -1;
static int packets = -1;
static int port;
static struct sender senders[MAX_SENDERS];
static struct receipt receipts[MAX_RECEIPTS];
static size_t receipt_count;

int open_hearing(int at_port) {
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(at_port) };
  int yes = 1;
  port = at_port;
  hearing = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  /* Without a checksum, a corrupted datagram is received instead of dropped by the kernel. */
  setsockopt(hearing, SOL_SOCKET, SO_NO_CHECK, &yes, sizeof yes);
  setsockopt(hearing, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  /* Use the kernel's arrival time, because this process may have to wait for a CPU. */
  setsockopt(hearing, SOL_SOCKET, SO_TIMESTAMPNS, &yes, sizeof yes);
  if (bind(hearing, (struct sockaddr *)&address, sizeof address) == 0) return hearing;
  fprintf(stderr, "agent: can't hear at port %d: %s\n", port, strerror(errno));
  exit(1);
}

int hear_past_firewall(void) { return packets = open_past_firewall(port); }

static unsigned char pattern(uint32_t token, size_t position) { return (token * 31 + position * 7) & 0xff; }

static struct sender *free_sender(void) {
  for (int index = 0; index < MAX_SENDERS; index++)
    if (senders[index].count == 0) return &senders[index];
  return NULL;
}

void order_send(const struct order *order) {
  struct sender *sender = free_sender();
  char from[64], to[64], next_hop[18] = "", cast[8] = "";
  unsigned token, count, gap_us, bytes, every = 0;
  if (sender == NULL) return fail(order->number, "send: too many at once");
  if (sscanf(order->rest, "%63s %63s %u %u %u %u %17s %u %7s", from, to, &token, &count, &gap_us, &bytes, next_hop,
             &every, cast) < 6 || count == 0)
    return fail(order->number, "send: expected <from> <to> <token> <count> <gap-us> <bytes>");
  if (bytes < sizeof(struct head)) bytes = sizeof(struct head);
  if (bytes > MAX_BYTES) bytes = MAX_BYTES;
  memset(sender, 0, sizeof *sender);
  sender->to = (struct sockaddr_in){ .sin_family = AF_INET, .sin_port = htons(port) };
  if (inet_pton(AF_INET, from, &sender->from) != 1 || inet_pton(AF_INET, to, &sender->to.sin_addr) != 1)
    return fail(order->number, "send: expected IPv4 addresses, found %s and %s", from, to);
  snprintf(sender->number, sizeof sender->number, "%s", order->number);
  sender->head = (struct head){ .magic = magic, .token = token, .bytes = bytes };
  strcpy(sender->next_hop, next_hop);
  sender->every = every;
  if (every > 0) sender->second = second_path(sender->from, sender->to.sin_addr, next_hop, strcmp(cast, "unicast") == 0);
  sender->count = count;
  sender->gap_ns = gap_us * 1000LL;
  sender->next_ns = now_ns();
}

/* Sends one datagram. If the kernel refuses it, it is not sent and the peer sees it as lost. */
static void send_one(struct sender *sender) {
  unsigned char datagram[MAX_BYTES];
  for (size_t position = 0; position < sender->head.bytes; position++)
    datagram[position] = pattern(sender->head.token, position);
  sender->head.sent_ns = now_ns();
  memcpy(datagram, &sender->head, sizeof sender->head);
  /* The kernel might choose a virtual IP as the source, which identifies no machine. */
  struct in_pktinfo source = { .ipi_spec_dst = sender->from };
  union { struct cmsghdr aligned; char room[CMSG_SPACE(sizeof source)]; } control = {
    .aligned = { .cmsg_len = CMSG_LEN(sizeof source), .cmsg_level = IPPROTO_IP, .cmsg_type = IP_PKTINFO }
  };
  struct iovec bits = { datagram, sender->head.bytes };
  struct msghdr message = { .msg_name = &sender->to, .msg_namelen = sizeof sender->to, .msg_iov = &bits, .msg_iovlen = 1,
                            .msg_control = &control, .msg_controllen = sizeof control };
  memcpy(CMSG_DATA(CMSG_FIRSTHDR(&message)), &source, sizeof source);
  if (sender->every > 0 && sender->head.sequence % sender->every == 0) {
    send_past_firewall(&sender->second, port, bits);
  } else if (sendmsg(hearing, &message, 0) < 0 && errno == EPERM && packets >= 0) {
    struct path own = own_path(sender->from, sender->to.sin_addr, sender->next_hop);
    send_past_firewall(&own, port, bits);
  }
  sender->head.sequence += 1;
  sender->next_ns += sender->gap_ns;
}

void send_due_datagrams(void) {
  for (int index = 0; index < MAX_SENDERS; index++) {
    struct sender *sender = &senders[index];
    while (sender->count > 0 && sender->next_ns <= now_ns()) {
      send_one(sender);
      if (sender->head.sequence < sender->count) continue;
      sender->count = 0;
      ok(sender->number, "{\"sent\":%u}", sender->head.sequence);
    }
  }
}

int64_t next_datagram_ns(void) {
  int64_t next = now_ns() + 10LL * BILLION;
  for (int index = 0; index < MAX_SENDERS; index++)
    if (senders[index].count > 0 && senders[index].next_ns < next) next = senders[index].next_ns;
  return next;
}

static int is_intact(const unsigned char *datagram, size_t bytes, const struct head *head) {
  if (head->bytes != bytes) return 0;
  for (size_t position = sizeof *head; position < bytes; position++)
    if (datagram[position] != pattern(head->token, position)) return 0;
  return 1;
}

/* The kernel's time of arrival on the clock of now_ns(). */
static int64_t arrival_ns(struct msghdr *message) {
  struct timespec wall, arrived;
  struct cmsghdr *part = CMSG_FIRSTHDR(message);
  int64_t now = now_ns();
  clock_gettime(CLOCK_REALTIME, &wall);
  if (part == NULL || part->cmsg_type != SCM_TIMESTAMPNS) return now;
  memcpy(&arrived, CMSG_DATA(part), sizeof arrived);
  return now - (wall.tv_sec - arrived.tv_sec) * BILLION - (wall.tv_nsec - arrived.tv_nsec);
}

void receive_datagrams(void) {
  unsigned char datagram[MAX_BYTES];
  for (;;) {
    struct sockaddr_in from;
    union { struct cmsghdr aligned; char room[CMSG_SPACE(sizeof(struct timespec))]; } control;
    struct headers headers;
    struct iovec bits[] = { { &headers, packets < 0 ? 0 : sizeof headers }, { datagram, sizeof datagram } };
    struct msghdr message = { .msg_name = &from, .msg_namelen = sizeof from, .msg_iov = bits, .msg_iovlen = 2,
                              .msg_control = &control, .msg_controllen = sizeof control };
    ssize_t bytes = recvmsg(packets < 0 ? hearing : packets, &message, 0);
    if (bytes < 0) return;
    bytes -= bits[0].iov_len;
    if (packets >= 0) from.sin_addr.s_addr = headers.ip.saddr;
    struct receipt receipt = { .from = from.sin_addr.s_addr, .received_ns = arrival_ns(&message) };
    if (bytes < (ssize_t)sizeof receipt.head || receipt_count == MAX_RECEIPTS) continue;
    memcpy(&receipt.head, datagram, sizeof receipt.head);
    if (receipt.head.magic != magic) continue;
    receipt.intact = is_intact(datagram, bytes, &receipt.head);
    receipts[receipt_count++] = receipt;
  }
}

static void say_receipt(const struct receipt *receipt, const char *separator) {
  char address[INET_ADDRSTRLEN];
  struct in_addr from = { .s_addr = receipt->from };
  inet_ntop(AF_INET, &from, address, sizeof address);
  printf("%s[\"%s\",%u,%lld,%lld,%d]", separator, address, receipt->head.sequence,
         (long long)receipt->head.sent_ns, (long long)receipt->received_ns, receipt->intact);
}

void order_heard(const struct order *order) {
  uint32_t token = strtoul(order->rest, NULL, 10);
  const char *separator = "";
  size_t kept = 0;
  receive_datagrams();
  printf("%s ok [", order->number);
  for (size_t index = 0; index < receipt_count; index++) {
    if (receipts[index].head.token != token) {
      receipts[kept++] = receipts[index];
      continue;
    }
    say_receipt(&receipts[index], separator);
    separator = ",";
  }
  receipt_count = kept;
  printf("]\n");
  fflush(stdout);
}
