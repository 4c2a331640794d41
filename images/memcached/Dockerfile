# memcached 1.6, started from its configuration file in the same way as by Debian's unit.
#
# To run it by hand:
#   docker build --build-arg BASE=debian:12-slim -t memcached images/memcached
#   docker run --rm -v $PWD/fixtures/memcached:/etc/memcached memcached memcached-node
#
# Configuration: /etc/memcached/memcached.conf, then memcached-*.conf. If an option is
# repeated, the last one wins. Log: standard error, with -v. Ready: responds to `stats` on port 11211.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends memcached tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY memcached-node /usr/local/bin/

EXPOSE 11211
ENTRYPOINT ["tini", "--"]
