# oslo.messaging 14.0 (Zed): a server of remote procedure calls as OpenStack's services have one, and the gateway
# of its callers.
#
# By hand, beside a RabbitMQ that is known as in the transport_url of fixtures/messaging:
#   docker build --build-arg BASE=debian:12-slim -t messaging images/messaging
#   docker run --rm --network host -v $PWD/fixtures/messaging:/etc/messaging -e MESSAGING_NAME=rpc-1 messaging rpc-server.py
#
# Configuration: every *.conf in /etc/messaging, in the order of their names. Log: standard error. Ready: see
# rpc-server.py and rpc-callers.py, which answer JSON lines on port 7200.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends python3-oslo.messaging tini \
 && mkdir /var/lib/messaging \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY *.py /usr/local/bin/
# Python keeps what it compiles here: each start computes for a second less.
RUN cd /usr/local/bin && for file in rpc-server rpc-callers; do \
      python3 -c "import runpy, oslo_messaging._drivers.impl_rabbit, kombu.transport.pyamqp; runpy.run_path('$file.py')"; \
    done

EXPOSE 7200
ENTRYPOINT ["tini", "--"]
