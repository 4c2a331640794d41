# MariaDB 10.11 with Galera 4: one node of a cluster.
#
# By hand:
#   docker build --build-arg BASE=debian:12-slim -t galera images/galera
#   docker run --rm galera --wsrep-cluster-address=gcomm:// --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-on=ON
#
# Configuration: /etc/mysql/conf.d/*.cnf. Log: standard error. Ready: it accepts on port 3306 and
# wsrep_local_state_comment is Synced. Accounts: see accounts.sql.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      mariadb-server mariadb-backup libdbd-mariadb-perl tini \
 && rm -rf /var/lib/mysql /etc/mysql/mariadb.conf.d/* /var/lib/apt/lists/* /var/cache/apt

COPY seed.cnf accounts.sql /usr/share/galera-seed/
COPY make-seed galera-node /usr/local/bin/

# The data directory that every node starts from: accounts, and one common state of the cluster,
# so that nodes which form it agree without a state transfer.
RUN make-seed

COPY clustercheck /usr/local/bin/

EXPOSE 3306 4567 4568 4444
ENTRYPOINT ["tini", "--", "galera-node"]
