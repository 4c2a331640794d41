# RabbitMQ with the management plugin: one node of a three-node cluster.
#
# By hand (with a hostname other than rabbitmq-1 to -3, the node is standalone):
#   docker build --build-arg BASE=debian:12-slim -t rabbitmq images/rabbitmq
#   docker run --rm --hostname rabbit rabbitmq
#
# Configuration: /etc/rabbitmq/conf.d/*.conf. Log: standard output. Ready: its log says "Server startup
# complete" and port 5672 accepts connections. Account: blackstart, see make-seed.
ARG BASE
ARG MICROMAMBA=mambaorg/micromamba:1.5.9
FROM ${MICROMAMBA} AS micromamba
FROM ${BASE}

# 3.10 is from Debian 12, 4 (which is 4.0) from Debian 13, and the others from conda-forge.
# With `own`, BASE already has RabbitMQ.
ARG VERSION=3.13
ARG FROM_CONDA="3.13 4.1 4.2"
# The brackets make each file optional. For Debian's versions only the first exists, and COPY needs one. A pattern
# follows no link, and /bin is one in the image of micromamba's makers.
COPY --from=micromamba /etc/passw[d] /bin/micromamb[a] /usr/bin/micromamb[a] /etc/ssl/certs/ca-certificates.cr[t] /tmp/conda/
COPY install-server ensure-epmd index-modules /usr/local/bin/
RUN install-server && rm -rf /tmp/* /var/lib/apt/lists/* /var/cache/apt /usr/share/doc /usr/share/man
ENV PATH=$PATH:/opt/rabbitmq/bin

# Three nodes share this host. By default the first scheduler of each would be pinned to the same
# CPU.
ENV RABBITMQ_SCHEDULER_BIND_TYPE=u

# make-seed creates the initial data of the three nodes: a formed cluster that was stopped cleanly.
COPY make-seed /usr/local/bin/
RUN make-seed

# Enable the plugin after seeding, because it adds feature flags. If these are enabled and nodes
# start at the same time, each may find that the other does not support them, and exit
# (INCOMPATIBLE).
COPY enabled_plugins /etc/rabbitmq/
COPY rabbitmq-node /usr/local/bin/

EXPOSE 5672 15672 4369 25672
ENTRYPOINT ["tini", "--", "rabbitmq-node"]
