# What a machine is made of beside its services: the holder of its network namespace and address
# (which the services join), the keeper of its disk, and the rack with all disks of a run. Network
# faults and disk faults need no tools in the services' own images.
#
# By hand:
#   docker build --build-arg BASE=debian:12-slim -t machine images/machine
#   docker run --rm --name holder --cap-add NET_ADMIN machine
#   docker exec -i holder agent        # its head comment says which orders it takes
ARG BASE
FROM ${BASE}

COPY unpack-packages /usr/local/share/
COPY *.c *.h /source/
# The compiler leaves with the layer that it came with.
RUN /usr/local/share/unpack-packages tini iproute2 nftables libnftables1 libfuse3-3 mount xfsprogs \
      e2fsprogs tcpdump libbpf1 libbsd0 libcom-err2 libdbus-1-3 libdevmapper1.02.1 libedit2 libelf1 \
      libext2fs2 libgssapi-krb5-2 libinih1 libjansson4 libk5crypto3 libkeyutils1 libkrb5-3 libkrb5support0 \
      libmnl0 libnftnl11 libnsl2 libpcap0.8 libss2 libssl3 libtirpc3 liburcu8 libxtables12 > /dev/null \
 && /usr/local/share/unpack-packages gcc-12 cpp-12 binutils binutils-common libbinutils libctf-nobfd0 \
      binutils-$(uname -m | tr _ -)-linux-gnu libctf0 libgprofng0 libisl23 libmpc3 libmpfr6 libgcc-12-dev \
      libc6-dev linux-libc-dev libnftables-dev libfuse3-dev > /tmp/compiler \
 && cd /source \
 && gcc-12 -O2 -Wall -Wextra -Werror -o /usr/local/bin/agent agent.c hearing.c children.c -lnftables \
 && gcc-12 -O2 -Wall -Wextra -Werror -o /usr/local/bin/wire wire.c \
 && gcc-12 -O2 -Wall -Wextra -Werror -I/usr/include/fuse3 -o /usr/local/bin/dial-disk dial-disk.c drive-cache.c \
      -lfuse3 -lpthread \
 && gcc-12 -O2 -Wall -Wextra -Werror -o /usr/local/bin/skew skew.c \
 && mkdir /skew && head -c 64 /dev/zero > /skew/state \
 && gcc-12 -O2 -Wall -Wextra -Werror -shared -fPIC -o /skew/wrong-clock.so wrong-clock.c \
 && cd / && grep -v '/$' /tmp/compiler | xargs -d '\n' rm -f && ldconfig \
 && rm -rf /source /tmp/compiler /var/lib/apt/lists/* /var/cache/apt
COPY rack probe /usr/local/bin/

ENTRYPOINT ["tini", "--"]
CMD ["sleep", "infinity"]
