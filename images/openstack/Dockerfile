# OpenStack Zed beside Keystone: Placement, Nova, Glance, Neutron's API, Cinder and Masakari, one service a container, and
# the deployer that prepares databases and catalog for them.
#
#   docker build --build-arg BASE=debian:12-slim -t openstack images/openstack
#   docker run --rm --network host -v $PWD/fixtures/openstack:/etc/openstack -e OPENSTACK_PORT=8778 \
#     -e OS_PLACEMENT_DATABASE__CONNECTION=mysql+pymysql://... openstack placement-api
#
# Configuration: see openstack-service; what differs from run to run comes as oslo.config's own environment
# variables (OS_<GROUP>__<OPTION>). Log: standard error. Ready: port OPENSTACK_PORT answers.
ARG BASE
FROM ${BASE}

# Of the 450 packages that Debian installs with them, those of Python that are no driver of another product, and
# the libraries that those load. Cinder keeps its fake driver among its tests.
COPY unpack-packages packages /usr/local/share/
RUN /usr/local/share/unpack-packages $(cat /usr/local/share/packages) > /dev/null \
 && cd /tmp && apt-get -o APT::Sandbox::User=root download python3-cinder \
 && dpkg-deb --fsys-tarfile python3-cinder_*.deb | tar -x -C / \
      ./usr/lib/python3/dist-packages/cinder/tests/fake_driver.py \
      ./usr/lib/python3/dist-packages/cinder/tests/unit/brick/fake_lvm.py \
 && ln -s uwsgi-core /usr/bin/uwsgi \
 && ln -s python311_plugin.so /usr/lib/uwsgi/plugins/python3_plugin.so \
 && rm -rf /tmp/* /var/lib/apt/lists/* /var/cache/apt

# Where each looks for its files by itself: see openstack-service.
RUN for project in placement nova glance neutron cinder masakari; do \
      mkdir -p /etc/$project/$project.conf.d /var/lib/$project && touch /etc/$project/$project.conf; \
    done \
 && for project in nova neutron cinder; do cp /usr/share/$project-common/api-paste.ini /etc/$project/; done \
 && cp /usr/share/glance-common/glance-api-paste.ini /usr/share/glance-common/schema-image.json /etc/glance/ \
 && touch /etc/neutron/plugins/ml2/ml2_conf.ini

# Twenty processes start at once, so each start is made cheaper: Python keeps what it compiles here, and looks
# for garbage less often, which eventlet would do for every lock that it patches. All names are in /etc/hosts.
ENV SETUPTOOLS_USE_DISTUTILS=stdlib EVENTLET_NO_GREENDNS=yes
RUN echo 'import gc; gc.set_threshold(50_000)' > /etc/python3.11/sitecustomize.py \
 && sed -i '/^    gc.collect()$/d' /usr/lib/python3/dist-packages/eventlet/patcher.py \
 && python3 -m compileall -qq -j 0 /usr/lib/python3.11 /usr/lib/python3/dist-packages

# Zed's Neutron reads every port with a model that its WSGI application does not load. Its Masakari can't make
# the context that oslo.messaging 14.0.3 strips for a notification, and answers every change with 500.
RUN echo 'import neutron.db.models.port_forwarding, sqlalchemy.orm; sqlalchemy.orm.configure_mappers()' >> /usr/bin/neutron-api \
 && sed -i "s/self.read_deleted = read_deleted/& or 'no'/" /usr/lib/python3/dist-packages/masakari/context.py

COPY guests-driver.py /usr/lib/python3/dist-packages/nova/virt/guests.py
COPY run/ /usr/share/openstack-run/
COPY seed/ /usr/share/openstack-seed/
COPY openstack-service make-seed *.py /usr/local/bin/

ENTRYPOINT ["tini", "--", "openstack-service"]
