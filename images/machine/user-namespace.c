/*
 * The user namespace of a whole machine. Its root is an unused account of the host.
 *
 *   user-namespace create          makes one with a network namespace, prints `ready`, and stays in both
 *   user-namespace mount FROM TO   mounts a folder so that its files have their owners in the namespace
 *   user-namespace enter PROGRAM   runs a program as its root
 *
 * The last two take the user namespace that owns their network namespace.
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <grp.h>
#include <linux/nsfs.h>
#include <linux/securebits.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

/* Within the ids that systemd reserves for containers, and above those of /etc/subuid. */
enum { FIRST_ID = 1 << 30, IDS = 1 << 20, RANGES = 760 };

#define MUST(call) ({ int result = (call); if (result < 0) err(1, "%s", #call); result; })

static void write_map(const char *name, unsigned root) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/%s", getppid(), name);
  int file = MUST(open(path, O_WRONLY));
  /* The usual net.ipv4.ping_group_range ends at this group, and the kernel refuses an end that is not mapped. */
  MUST(dprintf(file, "0 %u %d\n2147483647 %u 1\n", root, IDS - 1, root + IDS - 1));
}

static void create(void) {
  /* The kernel limits keys and inotify instances by account, so machines should not share one. */
  unsigned root = FIRST_ID + arc4random_uniform(RANGES) * IDS;
  int ends[2], status;
  MUST(pipe(ends));
  /* Only a process outside the namespace may write its maps. */
  if (MUST(fork()) == 0) {
    close(ends[1]);
    MUST(read(ends[0], &status, 1));
    write_map("uid_map", root);
    write_map("gid_map", root);
    exit(0);
  }
  MUST(prctl(PR_SET_SECUREBITS, SECBIT_NO_SETUID_FIXUP));
  MUST(setgroups(0, NULL));
  MUST(setgid(root));
  MUST(setuid(root));
  MUST(unshare(CLONE_NEWUSER | CLONE_NEWNET));
  close(ends[1]);
  MUST(wait(&status));
  if (status != 0) exit(1);
  puts("ready");
  fflush(stdout);
  pause();
}

static int owner_of_network(void) {
  int network = MUST(open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC));
  return MUST(ioctl(network, NS_GET_USERNS));
}

static void mount_mapped(const char *from, const char *to) {
  struct mount_attr mapped = { .attr_set = MOUNT_ATTR_IDMAP, .userns_fd = owner_of_network() };
  int tree = MUST(open_tree(AT_FDCWD, from, OPEN_TREE_CLONE));
  MUST(mount_setattr(tree, "", AT_EMPTY_PATH, &mapped, sizeof mapped));
  MUST(move_mount(tree, "", AT_FDCWD, to, MOVE_MOUNT_F_EMPTY_PATH));
}

static void enter(char **words) {
  MUST(setns(owner_of_network(), CLONE_NEWUSER));
  MUST(setgroups(0, NULL));
  MUST(setgid(0));
  MUST(setuid(0));
  MUST(execvp(words[0], words));
}

int main(int count, char **words) {
  if (count == 2 && strcmp(words[1], "create") == 0) create();
  else if (count == 4 && strcmp(words[1], "mount") == 0) mount_mapped(words[2], words[3]);
  else if (count > 2 && strcmp(words[1], "enter") == 0) enter(words + 2);
  else errx(2, "expected create, mount FROM TO, or enter PROGRAM");
}
