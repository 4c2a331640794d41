/* Shared by the parts of the agent: commands, responses and kernel time. */
#ifndef AGENT_H
#define AGENT_H

#include <net/ethernet.h>
#include <netinet/ip.h>
#include <netinet/udp.h>
#include <poll.h>
#include <stddef.h>
#include <stdint.h>

enum { MAX_WORDS = 64, BILLION = 1000000000 };

/*
 * One command: its number, its verb and its arguments. `rest` is the unsplit text after the verb.
 */
struct order {
  const char *number;
  const char *verb;
  char *rest;
};

/* The kernel's CLOCK_MONOTONIC in nanoseconds: all containers of one kernel share it. */
int64_t now_ns(void);

/* Responds to a command. The text is JSON for `ok` and a sentence for `fail`. */
void ok(const char *number, const char *format, ...) __attribute__((format(printf, 2, 3)));
void fail(const char *number, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Splits a line at spaces into at most MAX_WORDS - 1 words, followed by NULL. */
int split(char *line, char *words[MAX_WORDS]);

/* hearing.c: datagrams between machines, each with a token, a number and its send time. */
int open_hearing(int port);
int hear_past_firewall(void);
void order_send(const struct order *order);
void order_heard(const struct order *order);
void receive_datagrams(void);
void send_due_datagrams(void);
int64_t next_datagram_ns(void);

/* past-firewall.c: the same datagrams on a packet socket, where each begins with these headers. */
struct headers {
  struct iphdr ip;
  struct udphdr udp;
};
int open_past_firewall(int port);
/* The interface and the addresses of a frame. */
struct path {
  int interface;
  struct ether_header link;
  struct in_addr from, to;
};
struct path own_path(struct in_addr from, struct in_addr to, const char *next_hop);
struct path second_path(struct in_addr from, struct in_addr to, const char *next_hop, int is_unicast);
void send_past_firewall(const struct path *path, int port, struct iovec data);

/* children.c: programs that the agent runs once, or keeps running until a command stops them. */
void order_exec(const struct order *order);
void order_spawn(const struct order *order);
void order_end(const struct order *order);
void end_all_children(void);

#endif
