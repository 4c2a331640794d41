/*
 * own-sync FOLDER PROGRAM ...: runs a program. In it and in all its descendants, sync(2) flushes only
 * the file system of FOLDER. The kernel would flush the disks of all machines, and wait for a stalled one.
 *
 * own-sync --serve SOCKET FOLDER: does the same for the programs of other containers: see enter.c.
 */
#define _GNU_SOURCE
#include "own-sync.h"
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>

/* Returns when no process has the filter any more. */
static void serve(int listener, int folder) {
  struct pollfd calls = { .fd = listener, .events = POLLIN };
  signal(SIGCHLD, SIG_IGN);
  while (poll(&calls, 1, -1) < 0 || !(calls.revents & (POLLHUP | POLLNVAL))) {
    struct seccomp_notif call = { 0 };
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) < 0) continue;
    /* A signal can interrupt a call until it is received, so none waits behind another. */
    int child = fork();
    if (child > 0) continue;
    syncfs(folder);
    ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &(struct seccomp_notif_resp){ .id = call.id });
    if (child == 0) return;
  }
}

/* The server starts before the filter, so that it does not have it. Until the program starts, they share their files. */
static int server(void *files) {
  int folder = ((int *)files)[0], listener;
  setsid();
  MUST(read(((int *)files)[1], &listener, sizeof listener));
  MUST(close_range(0, 2, CLOSE_RANGE_UNSHARE));
  if (listener >= 0) serve(listener, folder);
  return 0;
}

static int serve_socket(const char *path, int folder) {
  struct sockaddr_un address = address_of(path);
  int incoming = MUST(socket(AF_UNIX, SOCK_STREAM, 0));
  umask(0);
  unlink(path);
  MUST(bind(incoming, (struct sockaddr *)&address, sizeof address));
  MUST(listen(incoming, SOMAXCONN));
  signal(SIGCHLD, SIG_IGN);
  for (;;) {
    int client = MUST(accept(incoming, NULL, NULL));
    if (MUST(fork()) == 0) {
      serve(MUST(pass_listener(client, -1)), folder);
      return 0;
    }
    close(client);
  }
}

int main(int count, char **words) {
  static _Alignas(16) char stack[1 << 16];
  int ends[2];
  if (count == 4 && strcmp(words[1], "--serve") == 0) return serve_socket(words[2], MUST(open(words[3], O_RDONLY)));
  if (count < 3) errx(2, "expected FOLDER PROGRAM");
  MUST(pipe2(ends, O_CLOEXEC));
  int files[] = { MUST(open(words[1], O_RDONLY | O_CLOEXEC)), ends[0] };
  MUST(clone(server, stack + sizeof stack, CLONE_FILES | SIGCHLD, files));
  int listener = listen_for_sync();
  MUST(write(ends[1], &listener, sizeof listener));
  if (listener < 0 && errno != EBUSY) err(1, "seccomp");
  MUST(execvp(words[2], words + 2));
}
