# A minimal Debian server, for a playbook to provision. It is never run as a container: its files
# become the root file system of a machine. See images/machine/guest.
ARG BASE
FROM ${BASE}

ARG VERSION=12
RUN export DEBIAN_FRONTEND=noninteractive \
 && if [ $VERSION = 13 ]; then find /etc/apt \( -name '*.list' -o -name '*.sources' \) -exec sed -i 's/bookworm/trixie/g' {} +; fi \
 && apt-get update \
 && if [ $VERSION = 13 ]; then apt-get dist-upgrade -y --no-install-recommends; fi \
 && apt-get install -y --no-install-recommends \
      systemd systemd-sysv dbus libpam-systemd openssh-server sudo acl python3 python3-apt \
      iproute2 iputils-ping nftables netbase procps kmod cron logrotate tzdata locales lsb-release \
      ca-certificates curl wget gnupg apt-utils xz-utils bzip2 less nano \
 && rm -rf /etc/ssh/ssh_host_* /var/cache/apt/archives/*.deb /var/cache/apt/*.bin \
 && mkdir -p /usr/share/man/man1 /usr/share/man/man7
# The package index stays, because a server has one and roles install without updating it.

# Debian 13's installer adds these settings, such as rp_filter and promote_secondaries.
RUN if [ $VERSION = 13 ]; then apt-get update && apt-get install -y --no-install-recommends linux-sysctl-defaults; fi
