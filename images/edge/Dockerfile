# The edge of a control plane: keepalived 2.2 holds a virtual address, HAProxy 2.6 balances what
# comes to it, nginx 1.22 is the stateless service behind. One image; the first word says which.
#
# By hand (three machines as in a run: docker-compose.chaos.yml, profile edge):
#   docker build --build-arg BASE=debian:12-slim -t edge images/edge
#   docker run --rm -v $PWD/fixtures/edge:/etc/edge edge nginx
#   docker run --rm -v $PWD/fixtures/edge:/etc/edge -e EDGE_NAME=edge-1 edge haproxy
#   docker run --rm -v $PWD/fixtures/edge:/etc/edge --cap-add NET_ADMIN --cap-add NET_RAW \
#     -e EDGE_ADDRESS=... -e EDGE_PEERS='... ...' -e EDGE_VIP=... -e EDGE_PRIORITY=200 edge keepalived
#
# Configuration: /etc/edge. Log: standard error. Ready: nginx answers on 8080, HAProxy on 80 (and
# says how its servers are on 8404, /stats;csv), keepalived tells its state on 8405, /state.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      keepalived haproxy nginx curl busybox tini iproute2 psmisc procps \
 && rm -rf /etc/nginx/sites-enabled /var/lib/apt/lists/* /var/cache/apt

# Debian's pidof is a link to killall5, and keepalived follows links: it would run `killall5 haproxy`, which always fails.
# Elsewhere it is a program, and a usual check.
RUN cp --remove-destination /bin/busybox /usr/bin/pidof
COPY edge-service edge-state watch-haproxy /usr/local/bin/

EXPOSE 80 8080 8404 8405
# SIGTERM to all of them: the status page ends when keepalived is asked to. It is not the first process of a machine.
ENTRYPOINT ["tini", "-s", "-g", "--", "edge-service"]
