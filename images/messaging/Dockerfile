# oslo.messaging 14.0 (Zed): an RPC server like those of the OpenStack services, and a gateway for its
# RPC clients.
#
# To run it by hand, you need a RabbitMQ that matches the transport_url in fixtures/messaging:
#   tar -c -C images lines.py -C messaging . | docker build --build-arg BASE=debian:12-slim -t messaging -
#   docker run --rm --network host -v $PWD/fixtures/messaging:/etc/messaging -e MESSAGING_NAME=rpc-1 messaging rpc-server.py
#
# Configuration: every *.conf in /etc/messaging, sorted by name. Log: standard error. Ready: see
# rpc-server.py and rpc-callers.py, which serve JSON lines on port 7200.
ARG BASE
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends python3-oslo.messaging tini \
 && mkdir /var/lib/messaging \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt

COPY *.py /usr/local/bin/
# Caches Python's bytecode, which saves a second of CPU time at each start.
RUN cd /usr/local/bin && for file in rpc-server rpc-callers; do \
      python3 -c "import runpy, oslo_messaging._drivers.impl_rabbit, kombu.transport.pyamqp; runpy.run_path('$file.py')"; \
    done

EXPOSE 7200
ENTRYPOINT ["tini", "--"]
