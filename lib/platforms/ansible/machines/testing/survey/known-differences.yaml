# Every difference between a machine and a server. The table of docs/reference/ansible-machines.md is made of it.
#
# Each of `lines` is a regular expression for a whole line of the survey: `part name: on the server → in the machine`.
# `npm run test:hosts` fails on a difference that none matches, and on one of them that matches nothing.
# The survey cannot see the entries without `lines`.

- topic: Kernel
  what: >-
    A machine cannot load modules, add swap, read the kernel's log, or set sysctls such as `vm.*` and `fs.*`. It has no
    `/lib/modules`. VLANs, bonds and IPVS need the host's modules.
  why: The kernel is the host's.
  lines:
    - 'task (kernel-module|kernel-log|swap|sysctl-memory|sysctl-files): ok → failed .*'
    - 'unit (kmod-static-nodes|systemd-(binfmt|modules-load|random-seed))\.service: active → absent'

- topic: '`net.*`'
  what: >-
    Some keys are missing or read-only, and the host's values apply. Among them are `rmem_max`, `netdev_max_backlog`,
    `tcp_mem`, `nf_conntrack_max` and `neigh.default.*`.
  why: Linux lets only the host's root user set these keys.
  lines:
    - 'sysctl net\.core\.(bpf_jit|busy|dev_weight|flow_limit|message|netdev|xfrm)\w*: .* → absent'
    - 'sysctl net\.core\.(default_qdisc|\w+_init_net|gro_normal_batch|high_order_alloc_disable|max_skb_frags): .* → absent'
    - 'sysctl net\.core\.(mem_pcpu_rsv|rps_sock_flow_entries|skb_defer_max|tstamp_allow_data|warnings): .* → absent'
    - 'sysctl net\.ipv[46]\.(neigh\.default\.|route\.|cipso_|calipso_|inet_peer_|mld_|ip6?frag_secret_)\w+: .* → absent'
    - 'sysctl net\.ipv4\.(fib_sync_mem|udp_mem|tcp_(available_ulp|low_latency|max_orphans|mem)): .* → absent'
    - 'sysctl net\.(nf_conntrack_max|netfilter\.nf_log_all_netns): .* → absent'
    - 'sysctl net\.(core\.[rw]mem_(default|max)|ipv4\.tcp_allowed_congestion_control): (.*) → \3 \(read-only\)'
    - 'sysctl net\.netfilter\.nf_conntrack_(buckets|expect_max|max): (\d+) → \2 \(read-only\)'
    - 'sysctl net\.ipv4\.(tcp_ehash|udp_hash)_entries: (.*) → -\2'

- topic: Clock
  what: >-
    chrony, ntpsec and systemd-timesyncd run, but cannot set the time or correct a `clock-skew`. A drop-in replaces chrony's
    `ExecStart` to add `-x`. `timedatectl` says whether the host is synchronised.
  why: The clock is the host's.
  lines:
    - 'task set-clock: ok → failed .*Operation not permitted.*'

- topic: Devices
  what: >-
    `/dev` has only `null`, `zero`, `full`, `random`, `urandom`, `tty`, `net/tun` and pseudo-terminals. There is no udev,
    `mknod`, console, block or loop device, or watchdog.
  why: Other devices would give access to the host's hardware and kernel.
  lines:
    - 'device /dev/(console|ttyS?\d+|vcs[au]?\d?|fb0|dri|vga_arbiter|snd|input|psaux|uhid|uinput|parport0): .* → absent'
    - 'device /dev/(vd[ab]|fd0|sr0|sg0|cdrom|bsg|block|char|disk|mapper|loop-control|btrfs-control|autofs): .* → absent'
    - 'device /dev/(mem|port|core|kmsg|nvram|snapshot|hugepages|userfaultfd|udmabuf|dma_heap|cpu_dma_latency): .* → absent'
    - 'device /dev/(rtc0?|hpet|hwrng|rfkill|ppp|vhci|vfio|vhost-net|vhost-vsock|vsock|vmci): .* → absent'
    - 'device /dev/ptmx: .* → lrwxrwxrwx root:root pts/ptmx'
    - 'mount /dev: devtmpfs (.*) → tmpfs \1'
    - 'mount /dev/(null|zero|full|random|urandom|tty|net/tun): absent → tmpfs .*'
    - 'mount /run/credentials/(serial-)?getty@\w+\.service: .* → absent'
    - 'unit ((serial-)?getty@\w+\.service|systemd-udev(-trigger\.service|d\.service|d-\w+\.socket)): active → absent'
    - 'fact device(_links\.\w+\.\w+: .* → absent|s\.\w+\.links\.\w+: .* → )'
    - 'task (device-file|mount-loop|udev): ok → failed .*'

- topic: FUSE
  what: There is no `/dev/fuse`.
  why: A process that waits for a FUSE server may not be killable, and would block a power cut.
  lines:
    - 'device /dev/[fc]use: .* → absent'

- topic: '`/sys`'
  what: >-
    It is read-only, except for the network interfaces and the cgroups. The kernel's other file systems, such as debugfs, bpf
    and hugetlbfs, are not mounted.
  why: These file systems belong to the host. With a writable `/sys`, systemd would wait for udev.
  lines:
    - 'mount /sys: sysfs rw(.*) → sysfs ro\1'
    - 'mount /sys/devices/virtual/net: absent → sysfs rw.*'
    - 'mount /(sys/kernel/(tracing|debug|config)|sys/fs/(pstore|bpf|fuse/connections)|proc/sys/fs/binfmt_misc|dev/hugepages): .* → absent'
    - 'task kernel-huge-pages: ok → failed .*'

- topic: AppArmor
  what: AppArmor appears to be disabled, and the machine's own AppArmor profiles do not apply.
  why: A profile would be loaded for the whole host.
  lines:
    - '(unit apparmor\.service|mount /sys/kernel/security): .* → absent'
    - 'fact apparmor\.status: enabled → disabled'
    - 'task apparmor: ok Yes → failed'

- topic: Mounts
  what: >-
    `/` is an ext4 file system of the size `diskSize`. It has no UUID in the facts, and cannot be remounted. A tmpfs can
    be remounted only if `/etc/fstab` lists it. `/run` is not `noexec`.
  why: There is no initramfs. Blackstart mounts these file systems itself, and maps their user ids.
  lines:
    - 'mount /: ext4 rw,relatime shared → ext4 rw,relatime,idmapped shared'
    - 'mount /run: (.*),noexec(.*) → \1\2'
    - 'mount /run/credentials/systemd-journald\.service: tmpfs (.*) → ramfs \1'
    - 'fact mounts\./\.(device|uuid|(size|block|inode)_(total|available|used)): \S+ → (?!absent)\S+'
    - 'fact mounts\./\.options: (.*) → \1,idmapped,errors=remount-ro,bind'
    - 'unit systemd-remount-fs\.service: active → absent'
    - 'task mount-(tmpfs|root)-options: ok → failed .*'

- topic: Root's rights
  what: >-
    `chattr +i`, `trusted.*` attributes and real-time scheduling fail. `IPAddressDeny`, a negative `Nice` and a negative
    `OOMScoreAdjust` have no effect.
  why: They need the host's root user, or would give the machine priority over the host's own processes.
  lines:
    - 'task (file-immutable|file-trusted-attribute|unit-real-time): ok → failed.*'
    - 'task unit-(nice|oom-score): ok -\d+ → ok 0'
    - 'task unit-address-filter: ok closed → ok open'

- topic: Users
  what: The highest user or group id is 1,048,574. FreeIPA and Active Directory often assign higher ids.
  why: Each machine gets a range of the host's ids.
  lines:
    - 'task user-of-a-directory: ok → failed .*Invalid argument'

- topic: Limits
  what: >-
    The default hard limits are higher: 1,048,576 open files, and no limit on locked memory or processes. If Docker cannot give
    `CAP_SYS_RESOURCE`, Docker's own hard limits apply, and no unit or container can exceed them.
  why: The machine's root cannot raise a hard limit.
  lines:
    - 'limit (login|unit)\.(MEMLOCK|NPROC): (\d+) \3 → \3 unlimited'
    - 'limit (login|unit)\.NOFILE: 1024 524288 → 1024 1048576'

- topic: Facts
  what: Memory, CPUs, block devices, load and uptime are the host's. If a role computes a variable from them, set it yourself.
  why: Linux reports them for the whole host.
  lines:
    - 'fact (uptime_seconds|loadavg\.\w+|(mem|swap)free_mb|memory_mb\.\w+\.(used|free|cached)): [\d.]+ → [\d.]+'
    - 'fact devices\.loop\d+\.\S+: absent → .*'

- topic: systemd
  what: '`systemd-detect-virt` and `ConditionVirtualization` report a container.'
  why: systemd would otherwise try to set up hardware.
  lines:
    - 'task detect-container: ok none → ok container-other'

- topic: Timers
  what: The timers of apt, dnf, `fstrim` and `e2scrub` do not run.
  why: They need package sources or a block device.
  lines:
    - 'unit (apt-daily|apt-daily-upgrade|e2scrub_all|fstrim)\.timer: active → absent'

- topic: Network
  what: >-
    Blackstart sets the address and the default route. Each interface is a veth, even if it is named like a bridge or a
    bond. It has no link-local IPv6 address.
  why: The networks of a run are made of the inventory's IPv4 addresses.
  lines:
    - 'fact eth0\.((module|pciid|ipv6): .* → absent|speed: -1 → 10000)'
    - 'fact (all_ipv6_addresses|locally_reachable_ips\.ipv6): (::1|) ?fe80:\S+ → \2'
    - 'sysctl net\.ipv6\.conf\.eth0\.addr_gen_mode: 0 → 1'

- topic: Firewall
  what: The probes that prove a fault bypass the machine's firewall. The clients of a workload do not.
  why: A network fault must be proven behind any firewall.

- topic: DNS
  what: >-
    The resolver is at 127.0.0.11. A server of yours cannot bind port 53 on all addresses. This resolver also answers
    queries that are sent to a DNS server outside the run.
  why: At a loopback address, the resolver is not affected by network faults.
  lines:
    - 'fact dns\.nameservers: absent → 127\.0\.0\.11'
    - 'task dns-server: ok → failed .*Address already in use.*'

- topic: '`sync`'
  what: >-
    A seccomp listener limits `sync` to the machine's own disk. No program on the machine can add a second listener. If
    Docker itself runs under a listener, `sync` flushes **all** machines.
  why: The kernel's `sync` flushes every disk of the host.

- topic: Helpers
  what: Blackstart adds `/.blackstart`, `/skew`, a mounted boot id, and `blackstart-entered.service`.
  why: Faults and reboots need them.
  lines:
    - 'mount /(\.blackstart|skew|proc/sys/kernel/random/boot_id): absent → .*'
    - 'unit blackstart-entered\.service: absent → active'
    # The helpers of the virtual machine.
    - '(unit jobs\.service|mount /share): .* → absent'

- topic: Identity
  what: Each machine has its own machine id, keys, sessions and counters.
  why: Any two servers differ in these.
  lines:
    - 'fact (machine_id|ssh_host_key_\w+_public|env\.(SSH_CLIENT|SSH_CONNECTION|XDG_SESSION_ID)|date_time\.(?!tz)\w+): .* → (?!absent).+'
    - 'sysctl net\.(ipv4\.tcp_fastopen_key|netfilter\.nf_conntrack_count): .* → (?!absent).+'
