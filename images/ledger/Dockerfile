# A ledger: the smallest service that keeps what it acknowledges, and says whether it flushed it
# first. The harness proves itself on it: what a power cut takes, and what it must not.
#
# By hand:
#   docker build --build-arg BASE=debian:12-slim -t ledger images/ledger
#   docker run --rm ledger --port 7000 --file /var/lib/ledger/elements --flush yes
#
# Protocol, line by line: `add 7` is answered `ok 7`, `all` with every element and then `end`.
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
