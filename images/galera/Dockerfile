# Configuration: /etc/mysql/conf.d/*.cnf. Log: standard error. Ready: port 3306 accepts connections
# and wsrep_local_state_comment is Synced. Accounts: see accounts.sql.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      mariadb-server mariadb-backup libdbd-mariadb-perl tini \
 && rm -rf /var/lib/mysql /etc/mysql/mariadb.conf.d/* /var/lib/apt/lists/* /var/cache/apt

COPY seed.cnf accounts.sql /usr/share/galera-seed/
COPY make-seed galera-node /usr/local/bin/

# The initial data directory of every node. It has the accounts and one common cluster state, so the
# nodes can form a cluster without a state transfer.
RUN make-seed

COPY clustercheck /usr/local/bin/

EXPOSE 3306 4567 4568 4444
ENTRYPOINT ["tini", "--", "galera-node"]
