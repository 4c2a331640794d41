# Configuration: /etc/mysql/conf.d/*.cnf. Log: standard error. Ready: port 3306 accepts connections
# and wsrep_local_state_comment is Synced. Accounts: see accounts.sql.
ARG BASE
FROM ${BASE}

# 10.11 is from Debian 12, and 11.8 from Debian 13. With `own`, BASE already has MariaDB.
ARG VERSION=10.11
RUN if [ $VERSION = 11.8 ]; then find /etc/apt \( -name '*.list' -o -name '*.sources' \) -exec sed -i 's/bookworm/trixie/g' {} +; fi \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends libdbd-mariadb-perl tini \
      $([ $VERSION = own ] || echo mariadb-server mariadb-backup galera-4) \
 && rm -rf /var/lib/mysql /etc/mysql/mariadb.conf.d/* /var/lib/apt/lists/* /var/cache/apt

COPY seed.cnf accounts.sql /usr/share/galera-seed/
COPY make-seed galera-node /usr/local/bin/

# The initial data directory of every node. It has the accounts and one common cluster state, so the
# nodes can form a cluster without a state transfer.
RUN make-seed

COPY clustercheck /usr/local/bin/

# A run leaves out the user's certificate. Without one, 11.8 would spend seconds on a new key at each
# start, and seem to recover more slowly than 10.11. With TLS off, its own client refuses to connect.
# A state transfer would need stunnel to use the certificate.
RUN [ $VERSION != 11.8 ] || { apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends openssl \
 && openssl req -x509 -newkey rsa:2048 -noenc -days 3650 -subj /CN=galera \
      -keyout /etc/mysql/key.pem -out /etc/mysql/cert.pem \
 && chown mysql /etc/mysql/key.pem \
 && printf '[mariadbd]\nssl_key=/etc/mysql/key.pem\nssl_cert=/etc/mysql/cert.pem\n[sst]\nssl-mode=DISABLED\n' \
      > /etc/mysql/mariadb.conf.d/tls.cnf \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt; }

EXPOSE 3306 4567 4568 4444
ENTRYPOINT ["tini", "--", "galera-node"]
