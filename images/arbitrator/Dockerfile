# Galera Arbitrator (garbd 26.4): a voting member of a Galera cluster that stores no data.
#
# By hand:
#   docker build --build-arg BASE=debian:12-slim -t arbitrator images/arbitrator
#   docker run --rm arbitrator --group blackstart --address gcomm://<node>,<node>
#
# Configuration: arguments (garbd --help). Log: standard error. Ready: port 4567 accepts connections.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends galera-arbitrator-4 tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt /usr/share/doc /usr/share/man

EXPOSE 4567
ENTRYPOINT ["tini", "--", "garbd"]
