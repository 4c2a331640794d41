/* The seccomp filter that passes sync(2) to the server in own-sync.c: see seccomp_unotify(2). */
#include <err.h>
#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#define MUST(call) ({ int result = (call); if (result < 0) err(126, "%s", #call); result; })

/* On both i386 and ARM. */
#define SYNC_OF_32_BITS 36

static int filter_sync(unsigned action, unsigned flags) {
  struct sock_filter rules[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch)),
    BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, __AUDIT_ARCH_64BIT, 0, 2),
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_sync, 2, 3),
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYNC_OF_32_BITS, 0, 1),
    BPF_STMT(BPF_RET | BPF_K, action),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = { sizeof rules / sizeof *rules, rules };
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags | SECCOMP_FILTER_FLAG_SPEC_ALLOW, &filter);
}

/* Returns the listener. Fails with EBUSY if Docker itself runs under one, because a process can have only one. */
static int listen_for_sync(void) {
  unsigned flags = SECCOMP_FILTER_FLAG_NEW_LISTENER;
  int listener = filter_sync(SECCOMP_RET_USER_NOTIF, flags | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV);
  /* That flag needs Linux 5.19. */
  return listener < 0 && errno == EINVAL ? filter_sync(SECCOMP_RET_USER_NOTIF, flags) : listener;
}

static struct sockaddr_un address_of(const char *path) {
  struct sockaddr_un address = { .sun_family = AF_UNIX };
  snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
  return address;
}

/* Sends a listener over a socket. With -1, receives one and returns it. Returns -1 if that fails. */
static int pass_listener(int connection, int listener) {
  struct { struct cmsghdr header; int file; } control = {
    { .cmsg_len = CMSG_LEN(sizeof listener), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS }, listener,
  };
  struct iovec byte = { &(char){ 0 }, 1 };
  struct msghdr message = { .msg_iov = &byte, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control };
  return (listener < 0 ? recvmsg(connection, &message, 0) : sendmsg(connection, &message, 0)) == 1 ? control.file : -1;
}
