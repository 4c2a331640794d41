# Redis 7.0 and Sentinel: one image for both services of a machine.
#
# By hand:
#   docker build --build-arg BASE=debian:12-slim -t redis images/redis
#   docker run --rm -v $PWD/fixtures/redis:/etc/redis redis redis-node
#
# Configuration, in /etc/redis: redis.conf and redis-*.conf, sentinel.conf and sentinel-*.conf.
# The files that Redis and Sentinel rewrite are stored in /var/lib/redis and /var/lib/sentinel.
# Log: standard output. Ready: redis-node replies to PING on port 6379, sentinel-node on port 26379.
# SENTINEL CKQUORUM mymaster reports whether enough sentinels are available.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends redis-server redis-sentinel tini \
 && rm -rf /etc/redis/* /var/lib/apt/lists/* /var/cache/apt \
 && install -d -o redis -g redis /var/lib/sentinel

COPY redis-node sentinel-node /usr/local/bin/

EXPOSE 6379 26379
ENTRYPOINT ["tini", "--"]
