# A minimal Rocky Linux server, as images/host is for Debian. BASE is rockylinux/rockylinux:9 or :10.
ARG BASE
FROM ${BASE}

# - The build takes the signed packages from Rocky's own server by HTTP, so a company's proxy needs no certificate.
# - The upgrade keeps the image's libraries as new as the packages that are added.
# - coreutils and curl replace coreutils-single and curl-minimal, with which a role's packages would conflict.
# - systemd-udev has /etc/sysctl.d.
RUN cp -r /etc/yum.repos.d /tmp/repos \
 && sed -i -e '/^mirrorlist=/d' -e 's/^#baseurl=/baseurl=/' /tmp/repos/*.repo \
 && sed -i '/^tsflags *= *nodocs/d' /etc/dnf/dnf.conf \
 && dnf="dnf -y --setopt=reposdir=/tmp/repos --setopt=install_weak_deps=False" \
 && $dnf upgrade \
 && $dnf install --allowerasing coreutils curl libcurl \
      systemd systemd-udev systemd-pam dbus openssh-server openssh-clients sudo acl shadow-utils util-linux \
      python3 python3-libselinux dnf-plugins-core glibc-langpack-en \
      iproute iputils nftables procps-ng kmod cronie logrotate tzdata hostname which findutils diffutils \
      ca-certificates openssl gnupg2 tar gzip xz bzip2 less \
 && rm -rf /tmp/repos /etc/ssh/ssh_host_* /var/cache/dnf/*

# - The image masks units that a server runs, such as systemd-logind.
# - Blackstart follows the journal from the time at which it is on the disk.
# - Ansible's module for SELinux needs its configuration.
# - Under the AppArmor profile of an Ubuntu host, unix_chkpwd cannot read a file with the mode 000.
RUN find /etc/systemd/system -maxdepth 1 -lname /dev/null -delete \
 && mkdir -p /var/log/journal /etc/selinux \
 && printf 'SELINUX=disabled\nSELINUXTYPE=targeted\n' > /etc/selinux/config \
 && chmod 400 /etc/shadow
