# The helper containers of a machine: one owns its network namespace and address (the services join
# it), one keeps its disk mounted, and one is the disk store (`rack`) with all disks of a run. So
# network faults and disk faults need no tools in the services' own images. For a Compose project,
# dnsmasq resolves the names of containers. /tools is mounted into every service, so its
# programs are linked statically.
# The programs in guest/ boot a whole machine, with systemd.
#
# By hand:
#   docker build --build-arg BASE=debian:12-slim -t machine images/machine
#   docker run --rm --name netns --cap-add NET_ADMIN machine
#   docker exec -i netns agent         # the comment at the top of agent.c lists the commands
ARG BASE
FROM ${BASE}

COPY *.c *.h /source/
# The compiler is removed in the layer that installs it. Python talks to the systemd of a whole machine.
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      tini iproute2 nftables libfuse3-3 mount xfsprogs e2fsprogs tcpdump dnsmasq-base busybox-static \
      python3 python3-jeepney \
      gcc libc6-dev libnftables-dev libfuse3-dev libseccomp-dev libcap2-bin \
 && cd /source \
 && gcc -O2 -Wall -Wextra -Werror -o /usr/local/bin/agent agent.c hearing.c past-firewall.c children.c -lnftables \
 && gcc -O2 -Wall -Wextra -Werror -o /usr/local/bin/wire wire.c \
 && gcc -O2 -Wall -Wextra -Werror -I/usr/include/fuse3 -o /usr/local/bin/dial-disk dial-disk.c drive-cache.c \
      -lfuse3 -lpthread \
 && gcc -O2 -Wall -Wextra -Werror -o /usr/local/bin/skew skew.c \
 && gcc -O2 -Wall -Wextra -Werror -o /usr/local/bin/user-namespace user-namespace.c \
 && gcc -O2 -Wall -Wextra -Werror -o /usr/local/bin/own-sync own-sync.c \
 && mkdir /tools && cp /bin/busybox /tools/ && cp /usr/bin/tini-static /tools/docker-init \
 && gcc -O2 -Wall -Wextra -Werror -static -s -o /tools/enter enter.c -lseccomp && setcap all=p /tools/enter \
 && gcc -O2 -Wall -Wextra -Werror -static -s -o /tools/date date.c \
 && mkdir /skew && head -c 64 /dev/zero > /skew/state \
 && gcc -O2 -Wall -Wextra -Werror -shared -fPIC -nostdlib -fno-stack-protector -o /skew/wrong-clock.so \
      wrong-clock.c next-function.c -lgcc \
 && cd / && apt-get purge -y --auto-remove -o APT::AutoRemove::SuggestsImportant=false \
      gcc libc6-dev libnftables-dev libfuse3-dev libseccomp-dev \
 && rm -rf /source /var/lib/apt/lists/* /var/cache/apt
COPY rack probe data-files guest/ /usr/local/bin/

ENTRYPOINT ["tini", "--"]
CMD ["sleep", "infinity"]
