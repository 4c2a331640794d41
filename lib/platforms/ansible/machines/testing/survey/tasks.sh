# Everyday tasks of roles. survey.py runs each by itself, after these functions, and keeps its output.
# All must succeed on a server, and leave it fit for other tests.
answer() { echo "{\"ANSIBLE_MODULE_ARGS\": {$2}}" | python3 -m "ansible.modules.$1"; }
module() { answer "$@" >&2; }
unit() { systemd-run --quiet --wait --pipe --collect "$@"; }
rewrite() { sysctl -qw "$1=$(sysctl -n "$1")"; }
link() { trap 'ip link delete own' EXIT; ip link add own "$@"; ip link set own up; }
mounted() { mount "$@" /mnt; umount /mnt; }
box() { docker run --rm "$@"; }
await() { for _ in {1..20}; do "$@" >&2 && return; sleep 1; done; return 1; }
# Under emulation, dpkg would take minutes for each package.
unpack() { dpkg-deb --extract /srv/"$1"_*.deb /; id "$2" >&2 || useradd --system "$2"; }
time_daemon() { trap "systemctl stop '$1*'" EXIT; systemctl start "$1"; await "${@:2}"; systemctl is-active "$1"; }

## user
module user '"name": "app", "uid": 60000, "groups": "adm"'; sudo -iu app id
## user-of-a-directory
touch /srv/owned; chown 1500000000 /srv/owned
## linger
loginctl enable-linger app; await test -S /run/user/60000/systemd/private; loginctl disable-linger app
## pam-limits
echo 'app - nofile 65536' > /etc/security/limits.d/app.conf; su - app -c 'ulimit -n'
## cron
echo '@yearly true' | crontab -u app -; systemctl is-active cron
## hostname
hostnamectl set-hostname other; hostname; hostnamectl set-hostname m1
## hosts-file
module lineinfile '"path": "/etc/hosts", "line": "10.9.0.12 m2"'; getent hosts m2
## resolver-file
cp /etc/resolv.conf /etc/resolv.new; mv /etc/resolv.new /etc/resolv.conf
## timezone
timedatectl set-timezone Asia/Tokyo; date +%Z; timedatectl set-timezone UTC
## journal
logger --tag survey hello; journalctl --sync; journalctl --identifier survey --output cat --lines 1
## detect-container
systemd-detect-virt --container || true

## file-acl
touch /srv/file; setfacl -m u:app:r /srv/file; getfacl -c /srv/file
## file-capability
cp /usr/bin/grep /srv/; setcap cap_net_bind_service=ep /srv/grep; runuser -u app /srv/grep CapEff /proc/self/status
## file-user-attribute
python3 -c 'import os; os.setxattr("/srv/file", "user.a", b"b")'
## file-trusted-attribute
python3 -c 'import os; os.setxattr("/srv/file", "trusted.a", b"b")'
## file-immutable
chattr +i /srv/file; chattr -i /srv/file
## file-direct-io
fallocate -l 8M /srv/file; dd if=/dev/zero of=/srv/file bs=1M count=8 oflag=direct
## device-file
mknod /srv/null c 1 3; rm /srv/null
## mount-tmpfs
mounted -t tmpfs tmpfs
## mount-bind
mounted --bind /srv
## mount-overlay
mkdir -p /srv/{upper,work}; mounted -t overlay -o lowerdir=/etc,upperdir=/srv/upper,workdir=/srv/work overlay
## mount-loop
mkfs.ext4 -qF /srv/file >&2; mounted -o loop /srv/file
## mount-tmpfs-options
mount -o remount,noexec /dev/shm; mount -o remount,exec /dev/shm
## mount-hardened
for path in /dev /dev/shm; do
  echo "tmpfs $path tmpfs nosuid,noexec 0 0" >> /etc/fstab; mount -o remount $path; mount -o remount,exec $path
done
## mount-root-options
mount -o remount,noatime /; mount -o remount,relatime /
## swap
dd if=/dev/zero of=/srv/swap bs=1M count=8; mkswap -q /srv/swap; swapon /srv/swap; swapoff /srv/swap
## udev
udevadm control --reload

## unit-mask
module file '"state": "link", "src": "/dev/null", "dest": "/etc/systemd/system/later.service", "owner": "root", "group": "root"'
systemctl is-enabled later || true
## unit-restart
module systemd_service '"name": "cron", "state": "restarted", "enabled": true, "daemon_reexec": true'
## unit-sandbox
unit -p DynamicUser=yes -p PrivateDevices=yes -p PrivateNetwork=yes -p ProtectKernelTunables=yes -p ProtectProc=invisible \
  sh -c 'ls /sys/class/net; test ! -w /usr; test ! -e /proc/1; echo > /dev/null'
## unit-resources
unit -p MemoryMax=64M -p CPUQuota=90% -p TasksMax=20 sh -c 'cd /sys/fs/cgroup$(cut -d: -f3 /proc/self/cgroup); cat memory.max cpu.max pids.max'
## unit-default-tasks
systemctl show --value --property TasksMax cron
## unit-open-files
unit -p LimitNOFILE=1048576 sh -c 'ulimit -n'
## unit-locked-memory
unit -p LimitMEMLOCK=infinity sh -c 'ulimit -l'
## unit-processes
unit -p LimitNPROC=infinity bash -c 'ulimit -u'
## unit-oom-score
unit -p OOMScoreAdjust=-900 cat /proc/self/oom_score_adj
## unit-nice
unit -p Nice=-5 nice
## unit-real-time
unit -p CPUSchedulingPolicy=rr -p CPUSchedulingPriority=1 true
## unit-address-filter
unit -p IPAddressDeny=any sh -c 'ping -c 1 -W 3 127.0.0.1 >&2 && echo open || echo closed'

## kernel-module
modprobe nf_conntrack
## kernel-log
dmesg > /dev/null
## kernel-huge-pages
echo 1 > /sys/kernel/mm/transparent_hugepage/khugepaged/defrag
## apparmor
aa-enabled
## sysctl-network
for key in core.somaxconn ipv{4,6}.ip_nonlocal_bind ipv4.{ip_forward,tcp_rmem,tcp_keepalive_time} unix.max_dgram_qlen; do rewrite net.$key; done
## sysctl-ping-groups
sysctl -qw 'net.ipv4.ping_group_range=0 2147483647'
## sysctl-shared-memory
rewrite kernel.shmmax; rewrite kernel.sem
## sysctl-memory
rewrite vm.swappiness
## sysctl-files
rewrite fs.file-max

## ping-as-user
runuser -u app -- ping -c 1 127.0.0.1 >&2
## low-port-as-user
runuser -u app -- python3 -c 'import socket; socket.create_server(("", 80))' || echo refused
## dns-server
python3 -c 'import socket; socket.create_server(("", 53))'
## second-address
ip address add 10.9.0.100/32 dev eth0; ping -c 1 10.9.0.100 >&2; ip address delete 10.9.0.100/32 dev eth0
## policy-route
for verb in add delete; do ip route $verb 10.8.0.0/24 dev eth0 table 7; ip rule $verb fwmark 7 table 7; done
## bridge
link type bridge; echo 1 > /sys/class/net/own/bridge/stp_state
## bond
link type bond mode active-backup
## vlan
link link eth0 type vlan id 10
## vxlan
link type vxlan id 10 dstport 4789
## macvlan
link link eth0 type macvlan
## wireguard
link type wireguard
## tunnel
ip tuntap add own mode tun; ip link delete own
## traffic-control
link type veth; tc qdisc add dev own root tbf rate 1mbit burst 32k latency 1s
## network-namespace
ip netns add own; ip netns exec own cat /sys/class/net/lo/mtu; ip netns delete own
## networkd
printf '[NetDev]\nName=own\nKind=bridge\n' > /etc/systemd/network/own.netdev
printf '[Match]\nName=own\n[Network]\nAddress=10.7.0.1/24\nConfigureWithoutCarrier=yes\n' > /etc/systemd/network/own.network
trap 'systemctl stop systemd-networkd.{socket,service}; ip link delete own' EXIT
systemctl start systemd-networkd; await sh -c 'ip address | grep 10.7.0.1'
## nftables
nft 'add table inet own; add chain inet own in { type filter hook input priority 0; }; add rule inet own in ct state invalid drop'
nft delete table inet own
## iptables
for verb in -A -D; do iptables -t nat $verb POSTROUTING -s 10.8.0.0/24 -m comment --comment own -j MASQUERADE; done

## set-clock
date --set now >&2
## chrony
unpack chrony _chrony; echo 'local stratum 10' > /etc/chrony/chrony.conf
time_daemon chrony chronyc -n tracking
## ntpsec
unpack ntpsec ntpsec; echo 'tos orphan 10' > /etc/ntpsec/ntp.conf
time_daemon ntpsec sh -c 'ss -lun | grep 10.9.0.11:123'
## timesyncd
unpack systemd-timesyncd systemd-timesync; printf '[Time]\nNTP=127.0.0.1\nFallbackNTP=\n' > /etc/systemd/timesyncd.conf
time_daemon systemd-timesyncd timedatectl show-timesync

## docker
tar -C /usr/bin -c busybox | docker import --change 'ENTRYPOINT ["/busybox", "sh", "-ec"]' - box >&2
docker info --format '{{.Driver}} {{.CgroupDriver}}'
box --memory 64m --ulimit nofile=1048576 --publish 8080:80 box 'cat /sys/fs/cgroup/memory.max; ulimit -n'
## docker-privileged
box --privileged --network host box 'ip link add own type bridge; echo 1400 > /sys/class/net/own/mtu; ip link delete own'
## docker-as-kolla
box --privileged --network host --pid host --ipc host -v /dev:/dev -v /run:/run:shared box 'cat /proc/1/comm'
