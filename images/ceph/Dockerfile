# Ceph. The first argument selects the daemon: monitor, manager, OSD or client gateway.
#
# By hand (starts one monitor; see docker-compose.chaos.yml for three machines):
#   docker build --build-arg BASE=debian:12-slim -t ceph images/ceph
#   docker run --rm -e CEPH_NODE=1 -e CEPH_ADDRESS=... -e CEPH_MONS=ceph-1=...,ceph-2=...,ceph-3=... ceph mon
#
# Configuration: /etc/ceph/ceph.conf. Log: standard error. Ready: `ceph status`, or see gateway.py.
# Every node starts as a member of a prebuilt cluster with a pool named objects: see make-seed.
ARG BASE
FROM ${BASE}

# 16 is from Debian 12, and 18 from Debian 13.
ARG VERSION=16
# policy-rc.d stops the packages from starting a server during installation.
RUN printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d \
 && if [ $VERSION = 18 ]; then find /etc/apt \( -name '*.list' -o -name '*.sources' \) -exec sed -i 's/bookworm/trixie/g' {} +; fi \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      ceph-mon ceph-mgr ceph-osd python3-rados python3-rbd tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt /usr/share/doc /usr/share/man \
      /usr/bin/radosgw-admin /usr/bin/cephfs-* /usr/bin/ceph-syn

# Without this, the manager logs errors for its always-on modules. Debian 13's bcrypt cannot be imported in their
# interpreters, and only the dashboard uses it. Most modules also lack the list of the events that they want.
RUN cd /usr/share/ceph/mgr \
 && sed -i -e '/^import bcrypt$/d' -e 's/^def password_hash(.*/&\n    import bcrypt/' mgr_util.py \
 && printf '\nMgrModule.NOTIFY_TYPES = []\n' >> mgr_module.py

COPY seed.conf /usr/share/ceph-seed/
COPY make-seed /usr/local/bin/
RUN make-seed && for tool in ceph rados rbd; do ln -s in-cluster /usr/local/bin/$tool; done
COPY in-cluster ceph-node mon-status.py gateway.py images.py login.py patterns.py quorums.py receipts.py visits.py /usr/local/bin/
# For a user's cluster, the gateway does not run as root.
RUN chmod a+rx /usr/local/bin/*.py

ENV CEPH_USE_RANDOM_NONCE=1
EXPOSE 3300 3301 6801 6900 7100
ENTRYPOINT ["tini", "--", "ceph-node"]
