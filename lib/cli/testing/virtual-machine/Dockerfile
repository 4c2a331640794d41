# QEMU, and in /guest a host as users have it: Debian 13 with systemd, cgroup v2, AppArmor, swap and Docker.
ARG BASE
FROM ${BASE} AS debian-13
RUN find /etc/apt \( -name '*.list' -o -name '*.sources' \) -exec sed -i 's/bookworm/trixie/g' {} + \
 && echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/unsafe-io \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get dist-upgrade -y

FROM debian-13 AS guest
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      systemd systemd-sysv dbus udev linux-image-amd64 initramfs-tools \
      docker.io docker-cli apparmor nftables iptables iproute2 procps kmod libatomic1 e2fsprogs \
      linux-sysctl-defaults libpam-systemd openssh-server sudo acl python3 python3-apt iputils-ping netbase cron tzdata \
      ansible-core busybox-static libcap2-bin \
 && for daemon in ntpsec chrony systemd-timesyncd; do \
      DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends $daemon \
      && dpkg --purge $daemon && (cd /srv && apt-get download $daemon) || exit; done \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt \
 && useradd --create-home --groups docker user \
 && useradd --create-home outsider \
 && mkdir /share \
 && printf '%s\n' '/dev/vda / ext4 defaults 0 1' '/dev/vdb none swap sw 0 0' \
      'share /share 9p trans=virtio,version=9p2000.L,msize=1048576 0 0' > /etc/fstab
COPY jobs.service /etc/systemd/system/
RUN systemctl enable jobs

# With Debian 12's QEMU 7.2, the guest's kernel can crash when it patches its own code while two CPUs run.
FROM debian-13
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends qemu-system-x86 e2fsprogs \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt
COPY --from=guest / /guest
COPY boot /usr/local/bin/
CMD ["boot"]
