"""
traffic.py N: machine N of three sends every kind of traffic to the others, and logs what arrives.
traffic.py N PEER: it opens TCP connections to a peer.
"""

import ctypes
import os
import select
import socket
import subprocess
import sys
import time

OWN = int(sys.argv[1])
PEERS = [number for number in (1, 2, 3) if number != OWN]
PORT, PUBLISHED_PORT, GROUP = 7000, 7001, "224.0.0.18"
# By kind: the namespace that sends it, and its destination at a peer.
KINDS = {
    "second": ("own", "10.50.0.{}"),
    "ipv6": ("own", "fd00:50::{}"),
    "routed": ("routed", "10.60.{}.2"),
    "nat": ("routed", "10.50.0.{}"),
    "macvlan": ("macvlan", "10.51.0.{}"),
    "multicast": ("macvlan", GROUP),
}
SET_UP = f"""
ip address add 10.50.0.{OWN}/24 dev eth0
ip address add fd00:50::{OWN}/64 dev eth0 nodad
ip netns attach own $$; ip netns add routed; ip netns add macvlan
ip link add inner up type veth peer name eth0 netns routed
ip address add 10.60.{OWN}.1/24 dev inner
nsenter -n/run/netns/routed ip address add 10.60.{OWN}.2/24 dev eth0
nsenter -n/run/netns/routed ip link set eth0 up
nsenter -n/run/netns/routed ip route add default via 10.60.{OWN}.1
for peer in {PEERS[0]} {PEERS[1]}; do ip route add 10.60.$peer.0/24 via 10.50.0.$peer; done
ip route add 10.51.0.0/24 dev eth0
ip link add virtual link eth0 netns macvlan type macvlan
nsenter -n/run/netns/macvlan ip address add 10.51.0.{OWN}/24 dev virtual
nsenter -n/run/netns/macvlan ip link set virtual up
nsenter -n/run/netns/macvlan ip route add {GROUP} dev virtual
nft 'add table ip own
  add chain ip own in {{ type nat hook prerouting priority -100; }}
  add chain ip own out {{ type nat hook postrouting priority 100; }}
  add rule ip own in iifname eth0 tcp dport {PUBLISHED_PORT} dnat to 10.60.{OWN}.2:{PORT}
  add rule ip own out ip saddr 10.60.{OWN}.2 ip daddr 10.50.0.0/24 masquerade'
"""


def socket_in(namespace, kind, address="::"):
    with open(f"/run/netns/{namespace}") as file:
        assert ctypes.CDLL(None).setns(file.fileno(), 0) == 0
    return socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, kind)


def connect(kind, peer):
    namespace, address = KINDS[kind]
    connection = socket_in(namespace, socket.SOCK_STREAM, address)
    connection.settimeout(5)
    port = PUBLISHED_PORT if kind == "nat" else PORT
    error = connection.connect_ex((address.format(peer), port))
    print(kind, os.strerror(error), flush=True)
    return connection


def listen(namespace, kind):
    listener = socket_in(namespace, kind)
    listener.bind(("::", PORT))
    if kind == socket.SOCK_STREAM:
        listener.listen()
    elif namespace == "macvlan":
        group = socket.inet_aton(GROUP) + bytes(4)
        listener.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group)
    return listener


def serve():
    subprocess.run(["sh", "-ec", SET_UP], check=True)
    namespaces = ("own", "routed", "macvlan")
    servers = [listen(one, socket.SOCK_STREAM) for one in namespaces]
    receivers = [listen(one, socket.SOCK_DGRAM) for one in namespaces]
    senders = {kind: socket_in(one, socket.SOCK_DGRAM, to) for kind, (one, to) in KINDS.items()}
    accepted = []
    detach("/run/traffic.log")
    while True:
        now = time.time()
        for kind, sender in senders.items():
            for address in {KINDS[kind][1].format(peer) for peer in PEERS}:
                sender.sendto(f"{kind} {OWN} {now}".encode(), (address, PORT))
        while time.time() < now + 0.05:
            for ready in select.select(receivers + servers, [], [], 0.05)[0]:
                if ready in servers:
                    accepted.append(ready.accept())
                else:
                    print(ready.recv(99).decode(), time.time(), flush=True)


def hold(peer):
    """Opens a connection of each kind, leaves it idle, and logs when it breaks."""
    kinds = {connect(kind, peer): kind for kind in KINDS if kind != "multicast"}
    detach("/run/broken.log")
    while kinds:
        for connection in select.select(kinds, [], [])[0]:
            print(kinds.pop(connection), flush=True)


def detach(log):
    file = os.open(log, os.O_WRONLY | os.O_CREAT | os.O_TRUNC)
    if os.fork():
        os._exit(0)
    os.setsid()
    os.dup2(file, 1)
    os.dup2(file, 2)


if len(sys.argv) > 2:
    hold(int(sys.argv[2]))
else:
    serve()
