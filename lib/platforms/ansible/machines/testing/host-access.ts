/** A script that lists the device files. `find -type` would miss one that is mounted on a plain file. */
export const LIST_DEVICES =
  'cd /dev; echo $(find * ! -type l -exec test -b {} -o -c {} ";" -print | sort)';

/** A script that lists the kernel's files that it may write. */
export const LIST_WRITABLE =
  'find /proc/sys /proc/sysrq-trigger /sys -xdev -type f -writable 2> /dev/null || true';

const NAMESPACED =
  /^\/proc\/sys\/(net|user|fs\/mqueue|kernel\/(shm|msg|sem|auto_msgmni|ns_last_pid|pid_max))|^\/sys\/devices\/virtual\/net\//;

/** The files of that list that do not belong to a namespace. */
export const ofHost = (list: string): readonly string[] =>
  list.split('\n').filter((path) => !NAMESPACED.test(path));
