# Ledger: a minimal service that stores what it acknowledges, with or without a flush first. The
# harness uses it to check that a power cut loses unflushed data and keeps flushed data.
#
# By hand:
#   docker build --build-arg BASE=debian:12-slim -t ledger images/ledger
#   docker run --rm ledger --port 7000 --file /var/lib/ledger/elements --flush yes
#
# Line protocol: `add 7` returns `ok 7`; `all` returns every element and then `end`.
ARG BASE
FROM ${BASE}

COPY ledger.c /source/
# The compiler is removed in the layer that installs it.
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends tini gcc libc6-dev \
 && gcc -O2 -Wall -Wextra -Werror -o /usr/local/bin/ledger /source/ledger.c \
 && apt-get purge -y --auto-remove gcc libc6-dev \
 && rm -rf /source /var/lib/apt/lists/* /var/cache/apt \
 && mkdir -p /var/lib/ledger

EXPOSE 7000
ENTRYPOINT ["tini", "--", "ledger"]
