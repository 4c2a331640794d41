# MongoDB 8.0 from conda-forge. The first argument is mongod or mongos. The package has no shell.
#
# Configuration: /etc/mongodb/mongod.conf. Log: standard output. There are no accounts.
ARG BASE
ARG MICROMAMBA
FROM ${MICROMAMBA} AS micromamba
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY --from=micromamba /bin/micromamba /etc/ssl/certs/ca-certificates.crt /tmp/conda/
RUN /tmp/conda/micromamba create --yes --root-prefix /tmp/conda/root --prefix /opt/mongodb \
      --ssl-verify /tmp/conda/ca-certificates.crt --override-channels --channel conda-forge \
      mongodb=8.0.23 \
 && rm -r /tmp/conda
ENV PATH=$PATH:/opt/mongodb/bin

RUN mkdir -p /var/lib/mongodb /var/log/mongodb

EXPOSE 27017
ENTRYPOINT ["tini", "--"]
