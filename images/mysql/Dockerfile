# MySQL 8.4 from conda-forge: one member of Group Replication.
#
# Configuration: /etc/mysql/conf.d/*.cnf. Log: standard error. Accounts: see seed.sql.
ARG BASE
ARG MICROMAMBA
FROM ${MICROMAMBA} AS micromamba
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY --from=micromamba /bin/micromamba /etc/ssl/certs/ca-certificates.crt /tmp/conda/
RUN /tmp/conda/micromamba create --yes --root-prefix /tmp/conda/root --prefix /opt/mysql \
      --ssl-verify /tmp/conda/ca-certificates.crt --override-channels --channel conda-forge \
      mysql-server=8.4.2 mysql-client=8.4.2 \
 && rm -r /tmp/conda
ENV PATH=$PATH:/opt/mysql/bin

# The initial data of every member. Each one creates its own UUID.
COPY seed.sql /tmp/
RUN useradd --system mysql && install -d -o mysql -g mysql /var/lib/mysql /tmp/seed \
 && mysqld --no-defaults --initialize-insecure --user=mysql --datadir=/tmp/seed --skip-log-bin \
      --innodb-redo-log-capacity=8M --init-file=/tmp/seed.sql \
 && rm /tmp/seed/auto.cnf /tmp/seed/*.dblwr \
 && tar -czf /usr/share/mysql-seed.tar.gz -C /tmp/seed . && rm -r /tmp/seed \
 && mkdir -p /etc/mysql/conf.d && echo '!includedir /etc/mysql/conf.d' > /etc/mysql/my.cnf

RUN printf '[client]\nhost = 127.0.0.1\nuser = admin\npassword = admin\n' > /root/.my.cnf
COPY mysql-node /usr/local/bin/

EXPOSE 3306 33061
ENTRYPOINT ["tini", "--", "mysql-node"]
