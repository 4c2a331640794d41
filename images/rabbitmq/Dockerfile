# RabbitMQ 3.10 with its management plugin: one node of a cluster of three.
#
# By hand (under another name than rabbitmq-1 to -3 it is a cluster of its own, without the account):
#   docker build --build-arg BASE=debian:12-slim -t rabbitmq images/rabbitmq
#   docker run --rm --hostname rabbit rabbitmq
#
# Configuration: /etc/rabbitmq/conf.d/*.conf. Log: standard output. Ready: its log says "Server startup
# complete", and it accepts on port 5672. Account: blackstart, see make-seed.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends rabbitmq-server tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

# Three nodes share this host: by default the first scheduler of each is bound to the same processor.
ENV RABBITMQ_SCHEDULER_BIND_TYPE=u
COPY ensure-epmd index-modules make-seed rabbitmq-node /usr/local/bin/

# `erl` leaves starting the port mapper to ensure-epmd, which says why.
# The data that each of three nodes starts from: a cluster that was formed once and stopped cleanly.
RUN sed -i '1a case "$*" in *" -sname epmd-starter-"*) exec ensure-epmd ;; esac' /usr/lib/erlang/erts-*/bin/erl \
 && index-modules && make-seed

# After that: the plugin brings feature flags of its own, and nodes that have those enabled and start in
# the same moment may each find that the other does not know them, and end (INCOMPATIBLE).
COPY enabled_plugins /etc/rabbitmq/

EXPOSE 5672 15672 4369 25672
ENTRYPOINT ["tini", "--", "rabbitmq-node"]
