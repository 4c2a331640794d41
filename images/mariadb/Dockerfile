# MariaDB 10.11 with replication, and what operators put around it: MHA, keepalived and a binlog
# server. The first argument selects the service; see mariadb-service.
#
# Configuration: /etc/mysql/conf.d/*.cnf and /etc/failover. Log: standard error. Accounts: see
# accounts.sql.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      mariadb-server mha4mysql-manager mha4mysql-node openssh-server openssh-client \
      keepalived iproute2 iputils-arping busybox tini \
 && rm -rf /var/lib/mysql/* /etc/mysql/mariadb.conf.d/* /var/lib/apt/lists/* /var/cache/apt

# MHA 0.58 does not start without these two changes. It formats a version with fewer fields than it
# has, which is a fatal warning in today's Perl. And it asks for super_read_only, which MariaDB lacks.
RUN cd /usr/share/perl5/MHA \
 && sed -i "s/^use warnings FATAL => 'all';/& no warnings 'redundant';/" NodeUtil.pm \
 && sed -i 's/SELECT .@.@global.super_read_only as/SELECT 0 as/' SlaveUtil.pm

# MHA logs in to every server as root. All machines share this key.
RUN ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519 \
 && cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys \
 && echo "* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" > /root/.ssh/known_hosts \
 && echo 'KexAlgorithms curve25519-sha256' > /root/.ssh/config

# The initial data of every server.
COPY accounts.sql /tmp/
RUN mariadb-install-db --user=mysql --datadir=/tmp/seed --skip-test-db --skip-name-resolve \
      --innodb-log-file-size=16M --extra-file=/tmp/accounts.sql >/dev/null \
 && tar -czf /usr/share/mariadb-seed.tar.gz -C /tmp/seed . && rm -r /tmp/seed

RUN mkdir /var/lib/binlog
COPY client.cnf /root/.my.cnf
COPY bin /usr/local/bin/

EXPOSE 22 3306 8405
ENTRYPOINT ["tini", "-s", "-g", "--", "mariadb-service"]
