# RabbitMQ 3.10 with the management plugin: one node of a three-node cluster.
#
# By hand (with a hostname other than rabbitmq-1 to -3, the node is standalone):
#   docker build --build-arg BASE=debian:12-slim -t rabbitmq images/rabbitmq
#   docker run --rm --hostname rabbit rabbitmq
#
# Configuration: /etc/rabbitmq/conf.d/*.conf. Log: standard output. Ready: its log says "Server startup
# complete" and port 5672 accepts connections. Account: blackstart, see make-seed.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends rabbitmq-server tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

# Three nodes share this host. By default the first scheduler of each would be pinned to the same
# CPU.
ENV RABBITMQ_SCHEDULER_BIND_TYPE=u
COPY ensure-epmd index-modules make-seed /usr/local/bin/

# `erl` calls ensure-epmd to start the port mapper; see that script for the reason.
# make-seed creates the initial data of the three nodes: a formed cluster that was stopped cleanly.
RUN sed -i '1a case "$*" in *" -sname epmd-starter-"*) exec ensure-epmd ;; esac' /usr/lib/erlang/erts-*/bin/erl \
 && index-modules && make-seed

# Enable the plugin after seeding, because it adds feature flags. If these are enabled and nodes
# start at the same time, each may find that the other does not support them, and exit
# (INCOMPATIBLE).
COPY enabled_plugins /etc/rabbitmq/
COPY rabbitmq-node /usr/local/bin/

EXPOSE 5672 15672 4369 25672
ENTRYPOINT ["tini", "--", "rabbitmq-node"]
