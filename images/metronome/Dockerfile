# Metronome: a server whose availability follows a script, on the same clock as the harness.
# It calibrates the harness: measured recovery times are compared with the scripted ones.
#
# By hand:
#   docker build --build-arg BASE=debian:12-slim -t metronome images/metronome
#   docker run --rm metronome --port 7000 --control 7001
#
# Line protocol: `beat 7` returns `ok 7`. The script is sent as a datagram to the control port: see
# metronome.c.
ARG BASE
FROM ${BASE}

COPY metronome.c /source/
# The compiler is removed in the layer that installs it.
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends tini gcc libc6-dev \
 && gcc -O2 -Wall -Wextra -Werror -o /usr/local/bin/metronome /source/metronome.c \
 && apt-get purge -y --auto-remove gcc libc6-dev \
 && rm -rf /source /var/lib/apt/lists/* /var/cache/apt

EXPOSE 7000 7001/udp
ENTRYPOINT ["tini", "--", "metronome"]
