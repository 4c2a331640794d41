# The BMCs of a user's machines: OpenIPMI's simulator, which speaks IPMI 1.5 and 2.0. pyghmi has only 2.0, and
# fence_ipmilan uses 1.5 by default. lib/platforms/docker/bmc starts `bmc` once for each machine.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends openipmi python3 tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY bmc chassis /usr/local/bin/

ENTRYPOINT ["tini", "--"]
CMD ["sleep", "infinity"]
