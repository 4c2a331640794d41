# A minimal Ubuntu server, as images/host is for Debian. BASE is ubuntu:22.04 or ubuntu:24.04.
ARG BASE
FROM ${BASE}

# The package index stays, because a server has one and roles install without updating it.
RUN export DEBIAN_FRONTEND=noninteractive \
 && apt-get update --error-on=any \
 && apt-get install -y --no-install-recommends \
      systemd systemd-sysv dbus libpam-systemd openssh-server sudo acl python3 python3-apt \
      iproute2 iputils-ping nftables netbase procps kmod cron logrotate tzdata locales lsb-release \
      ca-certificates curl wget gnupg apt-utils xz-utils bzip2 less nano \
 && rm -rf /etc/ssh/ssh_host_* /var/cache/apt/archives/*.deb /var/cache/apt/*.bin \
 && mkdir -p /usr/share/man/man1 /usr/share/man/man7

# The image of 24.04 has an account with the id 1000. On a server, that id belongs to the account that logs in.
RUN if id ubuntu; then userdel ubuntu && rm -rf /home/ubuntu; fi
