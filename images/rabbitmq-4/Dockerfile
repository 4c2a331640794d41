# RabbitMQ 4.0 with the management plugin, from Debian 13: one node of a three-node cluster.
#
# By hand (with a hostname other than rabbitmq-1 to -3, the node is standalone):
#   docker build --build-arg BASE=debian:12-slim -t rabbitmq-4 images/rabbitmq-4
#   docker run --rm --hostname rabbit rabbitmq-4
#
# Configuration: /etc/rabbitmq/conf.d/*.conf. Log: standard output. Ready: its log says "Server startup
# complete" and port 5672 accepts connections. Account: blackstart, see make-seed.
#
# The other files here are copies of those in images/rabbitmq, because a build sees only its own
# folder. A test checks that they are identical (lib/systems/rabbitmq/topology.test.ts).
ARG BASE
FROM ${BASE}

# Use the same mirror and keys with the next Debian suite. The base image is Debian 12, whose
# keyring has Debian 13's keys.
# policy-rc.d stops the packages from starting a server during installation.
RUN find /etc/apt \( -name '*.list' -o -name '*.sources' \) -exec sed -i 's/bookworm/trixie/g' {} + \
 && printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      rabbitmq-server tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt /usr/share/doc /usr/share/man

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
