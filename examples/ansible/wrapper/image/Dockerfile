# Only Debian's Redis and its libraries, so that a machine pulls the image quickly.
ARG BASE=debian:12-slim
FROM ${BASE} AS debian
RUN apt-get update \
 && apt-get install -y --no-install-recommends redis-server \
 && mkdir /out \
 && cp -L --parents /usr/bin/redis-server /usr/bin/redis-check-aof $(ldd /usr/bin/redis-server | grep -o '/\S*') /out

FROM scratch
COPY --from=debian /out /
CMD ["redis-server", "/etc/store/redis.conf"]
