# OpenStack Keystone 22 (Zed) under uWSGI: one node of the identity service.
#
# By hand, beside a MariaDB that has an empty database `keystone` and an account for it
# (images/galera/accounts.sql), reached at 127.0.0.1 here:
#   docker build --build-arg BASE=debian:12-slim -t keystone images/keystone
#   docker run --rm --network host -v $PWD/fixtures/keystone:/etc/keystone -e KEYSTONE_SEEDS=yes \
#     -e OS_DATABASE__CONNECTION=mysql+pymysql://keystone:keystone@127.0.0.1/keystone \
#     -e OS_CACHE__ENABLED=false keystone
#
# Configuration: /etc/keystone/keystone.conf and uwsgi.ini; what differs from machine to machine comes
# as oslo.config's own environment variables (OS_<GROUP>__<OPTION>), which win over the file. Log:
# standard error. Ready: GET /v3 on port 5000 is answered; that alone does not touch the database.
# Who may do everything: users admin and blackstart, password blackstart, project admin, domain default.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      python3-keystone python3-pymysql python3-memcache uwsgi-plugin-python3 tini \
 && useradd --system --user-group --create-home --home-dir /var/lib/keystone keystone \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

# One and the same on every node: what one has signed, the others must understand.
ENV OS_FERNET_TOKENS__KEY_REPOSITORY=/var/lib/keystone/fernet-keys \
    OS_FERNET_RECEIPTS__KEY_REPOSITORY=/var/lib/keystone/fernet-keys \
    OS_CREDENTIAL__KEY_REPOSITORY=/var/lib/keystone/credential-keys

COPY seed.sql /usr/share/keystone-seed/
COPY keystone-node keystone-seed make-keys make-seed rotate-keys /usr/local/bin/
# Each start computes for a second less: the XML schemas of SAML are read when a document comes, and the
# processes share what their master has imported. Python keeps what it compiles here.
COPY saml-schemas-later.sed import-keystone.py /usr/local/share/
RUN make-keys \
 && sed -i -f /usr/local/share/saml-schemas-later.sed /usr/lib/python3/dist-packages/saml2/xml/schema/__init__.py \
 && OS_DATABASE__CONNECTION=sqlite:// python3 /usr/local/share/import-keystone.py \
      > /usr/lib/python3/dist-packages/all_of_keystone.py \
 && python3 -c 'import all_of_keystone'
ENV UWSGI_SHARED_PYIMPORT=all_of_keystone

ENV KEYSTONE_ADDRESS=0.0.0.0
EXPOSE 5000
ENTRYPOINT ["tini", "--", "keystone-node"]
