/*
 * enter SOCKET UNDO STACK PROGRAM ...: becomes a program of a container. In it and in all its descendants,
 * sync(2) goes to the `own-sync --serve` at SOCKET. With `-`, there is no disk, and the call does nothing.
 *
 * A seccomp filter needs no_new_privs, which breaks sudo, or CAP_SYS_ADMIN. So Docker adds that capability,
 * and this program takes it away again. UNDO lists what the container would not have otherwise:
 *     SYS_ADMIN, SETPCAP   these capabilities; the second one is needed to drop them
 *     calls                the system calls that Docker's default profile allows only with SYS_ADMIN
 *
 * This file has all capabilities as permitted ones, so that any user gets those of the container. For
 * such a file, the kernel lowers the limit of the stack. STACK is the container's own limit, or `-`.
 *
 * As in a shell, the exit code is 127 if PROGRAM does not exist, and 126 if it cannot be run.
 */
#define _GNU_SOURCE
#include "own-sync.h"
#include <limits.h>
#include <linux/capability.h>
#include <sched.h>
#include <seccomp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>

#define COUNT(array) (sizeof array / sizeof *array)

static void redirect_sync(const char *path) {
  if (strcmp(path, "-") == 0) {
    MUST(filter_sync(SECCOMP_RET_ERRNO | 0, 0));
    return;
  }
  struct sockaddr_un address = address_of(path);
  int server = MUST(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  /* After a boot, the server may still be starting. */
  for (int tries = 3000; connect(server, (struct sockaddr *)&address, sizeof address) < 0; usleep(10000)) {
    if (--tries == 0) err(126, "the disk of this machine is not mounted");
  }
  int listener = listen_for_sync();
  if (listener < 0 && errno == EBUSY) return;
  MUST(listener);
  MUST(pass_listener(server, listener));
}

/* See seccomp/default.json in github.com/moby/profiles. */
static void deny_admin_calls(void) {
  char names[] = "bpf fanotify_init fsconfig fsmount fsopen fspick lookup_dcookie mount mount_setattr move_mount "
                 "open_tree perf_event_open quotactl quotactl_fd setdomainname sethostname setns syslog umount "
                 "umount2 unshare";
  unsigned namespaces[] = { CLONE_NEWNS, CLONE_NEWCGROUP, CLONE_NEWUTS, CLONE_NEWIPC, CLONE_NEWUSER, CLONE_NEWPID, CLONE_NEWNET };
  scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
  MUST(seccomp_attr_set(filter, SCMP_FLTATR_CTL_NNP, 0));
  MUST(seccomp_attr_set(filter, SCMP_FLTATR_CTL_SSB, 1));
  MUST(seccomp_attr_set(filter, SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_ERRNO(ENOSYS)));
  MUST(seccomp_arch_add(filter, seccomp_arch_native() == SCMP_ARCH_X86_64 ? SCMP_ARCH_X86 : SCMP_ARCH_ARM));
  for (char *name = strtok(names, " "); name; name = strtok(NULL, " "))
    MUST(seccomp_rule_add(filter, SCMP_ACT_ERRNO(EPERM), seccomp_syscall_resolve_name(name), 0));
  for (unsigned *flag = namespaces; flag < namespaces + COUNT(namespaces); flag++)
    MUST(seccomp_rule_add(filter, SCMP_ACT_ERRNO(EPERM), SCMP_SYS(clone), 1, SCMP_A0(SCMP_CMP_MASKED_EQ, *flag, *flag)));
  MUST(seccomp_rule_add(filter, SCMP_ACT_ERRNO(ENOSYS), SCMP_SYS(clone3), 0));
  MUST(seccomp_load(filter));
}

static void install_filters(const char *path, const char *undo) {
  struct __user_cap_header_struct self = { _LINUX_CAPABILITY_VERSION_3, 0 };
  struct __user_cap_data_struct sets[2];
  MUST(syscall(SYS_capget, &self, sets));
  unsigned effective = sets->effective, added = 0;
  sets->effective = sets->permitted;
  MUST(syscall(SYS_capset, &self, sets));
  int is_admin = sets->effective & 1 << CAP_SYS_ADMIN;
  /* The container has this flag already, or a `nosuid` mount has disabled the capabilities of this file. */
  if (!is_admin) MUST(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0));
  if (strstr(undo, "calls") && prctl(PR_GET_SECCOMP) == SECCOMP_MODE_FILTER) deny_admin_calls();
  redirect_sync(path);
  if (strstr(undo, "SYS_ADMIN")) added |= 1 << CAP_SYS_ADMIN;
  if (strstr(undo, "SETPCAP")) added |= 1 << CAP_SETPCAP;
  for (int number = 0; number < 32; number++)
    if (is_admin && added >> number & 1) MUST(prctl(PR_CAPBSET_DROP, number));
  *sets = (struct __user_cap_data_struct){ effective & ~added, sets->permitted & ~added, sets->inheritable & ~added };
  MUST(syscall(SYS_capset, &self, sets));
}

/* In a program with capabilities, glibc unsets variables such as TMPDIR. Their texts still follow the last argument. */
static void restore_environment(char *last_argument) {
  char **entry = environ, *end = (char *)getauxval(AT_EXECFN);
  for (char *text = strchr(last_argument, 0) + 1; text < end; text = strchr(text, 0) + 1) *entry++ = text;
}

static void restore_stack_limit(const char *bytes) {
  struct rlimit limit;
  MUST(getrlimit(RLIMIT_STACK, &limit));
  limit.rlim_cur = atoll(bytes);
  MUST(setrlimit(RLIMIT_STACK, &limit));
}

/* execvp(3) would give a script without #! to a shell, and Docker does not. */
static const char *find_program(const char *name) {
  static char path[PATH_MAX];
  struct stat file;
  if (strchr(name, '/')) return name;
  for (char *rest = strdup(getenv("PATH") ?: ""), *folder; (folder = strsep(&rest, ":"));) {
    snprintf(path, sizeof path, "%s/%s", *folder ? folder : ".", name);
    if (stat(path, &file) == 0 && !S_ISDIR(file.st_mode) && access(path, X_OK) == 0) return path;
  }
  errx(127, "\"%s\": executable file not found in $PATH", name);
}

int main(int count, char **words) {
  program_invocation_short_name = "exec";
  if (count < 5) errx(127, "no command specified");
  install_filters(words[1], words[2]);
  if (getauxval(AT_SECURE)) restore_environment(words[count - 1]);
  if (strcmp(words[3], "-") != 0) restore_stack_limit(words[3]);
  execv(find_program(words[4]), words + 4);
  err(errno == ENOENT ? 127 : 126, "\"%s\"", words[4]);
}
