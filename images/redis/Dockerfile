# Redis or Valkey, and Sentinel: one image for both services of a machine.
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
ARG MICROMAMBA=${BASE}
FROM ${MICROMAMBA} AS micromamba
FROM ${BASE}

# 7.0 is from Debian 12. With `own`, BASE already has the server.
ARG VERSION=7.0
ARG FROM_CONDA="8 valkey-9"
# The brackets make each file optional. For Debian's versions only the first exists, and COPY needs one. A pattern
# follows no link, and /bin is one in the image of micromamba's makers.
COPY --from=micromamba /etc/passw[d] /bin/micromamb[a] /usr/bin/micromamb[a] /etc/ssl/certs/ca-certificates.cr[t] /tmp/conda/
COPY install-server /tmp/
RUN /tmp/install-server && rm -rf /tmp/* /etc/redis/* /var/lib/apt/lists/* /var/cache/apt

COPY redis-node sentinel-node /usr/local/bin/

EXPOSE 6379 26379
ENTRYPOINT ["tini", "--"]
