# twemproxy 0.5, and the servers behind it. The first argument is twemproxy, memcached or redis-server.
#
# Configuration: /etc/nutcracker/nutcracker.yml. Log: standard error.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      nutcracker memcached redis-server tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY twemproxy /usr/local/bin/

EXPOSE 6379 11211 22121
ENTRYPOINT ["tini", "--"]
