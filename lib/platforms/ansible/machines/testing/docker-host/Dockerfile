# A user's own image, with Docker, a registry, chrony and disk tools. Like Debian's official images, it has a policy-rc.d.
ARG BASE
FROM ${BASE}
RUN printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d \
 && echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/docker-apt-speedup \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      systemd dbus openssh-server docker.io docker-registry chrony e2fsprogs xfsprogs parted fdisk \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt
RUN echo '{ version: 0.1, storage: { filesystem: { rootdirectory: /var/lib/docker-registry } }, http: { addr: ":5000" } }' \
      > /etc/docker/registry/config.yml \
 && echo 'local stratum 10' > /etc/chrony/chrony.conf \
 && echo '{ "insecure-registries": ["m2:5000"] }' > /etc/docker/daemon.json
