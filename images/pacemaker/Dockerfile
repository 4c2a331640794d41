# Pacemaker 2.1 on Corosync 3.1, with what its resource agents move: addresses, nginx, MariaDB, RabbitMQ, a shared disk.
# One container is a whole node, as agents start services as their children. The first word says what it is:
# node, power-switch, quorum-device or storage.
#
# By hand: blackstart up pacemaker; without the harness nobody works the power switch.
# Never privileged: a node that panics would reboot the host.
#
# Configuration: corosync.conf, and cib.xml or *.crm, in /etc/cluster. Log: standard output. Ready: see node/node.py,
# which answers JSON lines on port 7400.
ARG BASE
FROM ${BASE}

# The cluster stack; what the resource agents call; the services that they move; shared storage.
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      pacemaker pacemaker-cli-utils corosync corosync-qdevice corosync-qnetd crmsh \
      resource-agents bc iproute2 iputils-ping procps psmisc tini \
      nginx mariadb-server rabbitmq-server \
      e2fsprogs fuse2fs mount tgt nfs-ganesha nfs-ganesha-vfs netbase qemu-system-common qemu-block-extra \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY etc /etc/
COPY set-up /usr/local/share/
RUN /usr/local/share/set-up

COPY bin /usr/sbin/
COPY node /usr/local/lib/node/
# Python keeps what it compiles here.
RUN cd /usr/local/lib/node && python3 -c 'import node, power_switch, storage, site_cib'

ENTRYPOINT ["tini", "--", "cluster-service"]
