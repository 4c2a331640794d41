# Ansible from conda-forge, with its community collections and the libraries of their usual filters.
# It reads a user's inventory and runs the playbooks. The package proxy runs from this image too.
ARG BASE
ARG MICROMAMBA
FROM ${MICROMAMBA} AS micromamba
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      tini openssh-client rsync git sudo ca-certificates curl iproute2 \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY --from=micromamba /bin/micromamba /etc/ssl/certs/ca-certificates.crt /tmp/conda/
ENV PATH=$PATH:/opt/ansible/bin LANG=C.UTF-8
# Compiling all collections would take minutes, and a playbook uses few of them.
RUN /tmp/conda/micromamba create --yes --no-pyc --root-prefix /tmp/conda/root --prefix /opt/ansible \
      --ssl-verify /tmp/conda/ca-certificates.crt --override-channels --channel conda-forge \
      ansible=13.4.0 python=3.13 netaddr jmespath passlib \
 && python3 -m compileall -q -x 'ansible_collections|ansible_test|/tests?/|/pip/|idlelib' /opt/ansible/lib/python3.13 \
 && ln -s /opt/ansible/bin/python3 /usr/bin/python3 \
 && rm -r /tmp/conda /opt/ansible/include

COPY package-proxy /usr/local/bin/

ENTRYPOINT ["tini", "--"]
CMD ["sleep", "infinity"]
