import type Docker from 'dockerode';
import type { Guest } from '../machines/guest.ts';
import { inGuest } from './booted.ts';

export interface Login {
  readonly user: string;
  readonly port: number;
  readonly publicKey: string;
}

/**
 * The key is in two places, because a role may replace either sshd_config or authorized_keys.
 * If a socket unit listens for sshd, it needs the port. Only Ubuntu 24.04 generates that from sshd_config.
 */
const ALLOW = String.raw`
user=$1 port=$2 key=$3 config=/etc/ssh/sshd_config.d/00-blackstart.conf
exec 9> /run/blackstart-login; flock 9
add() { grep -qsxF "$1" "$2" || { echo "$1" >> "$2"; changed=yes; }; }
create() { useradd --create-home --shell /bin/bash --password '*' --home-dir "/home/$(printf %s "$user" | tr -c 'A-Za-z0-9@._-' _)" "$@"; }
id "$user" || create "$user" || create --badname "$user"
mkdir -p /etc/sudoers.d /etc/ssh/sshd_config.d
if [ "$user" != root ]; then
  add "#$(id -u "$user") ALL=(ALL:ALL) NOPASSWD: ALL" /etc/sudoers.d/zz-blackstart
  chmod 440 /etc/sudoers.d/zz-blackstart
  su="auth sufficient pam_succeed_if.so quiet use_uid uid eq $(id -u "$user")"
  [ ! -e /etc/pam.d/su ] || grep -qxF "$su" /etc/pam.d/su || sed -i "1i $su" /etc/pam.d/su
fi
folder=$(getent passwd "$user" | cut -d: -f6)/.ssh
install -d -m 700 -o "$user" -g "$(id -g "$user")" "$folder"
[ -e "$folder/authorized_keys" ] || install -m 600 -o "$user" -g "$(id -g "$user")" /dev/null "$folder/authorized_keys"
sed -i -e '/ blackstart$/d' -e '$a\' "$folder/authorized_keys"
echo "$key" | tee -a "$folder/authorized_keys" > /etc/ssh/blackstart.pub
unit=ssh; systemctl cat ssh.service || unit=sshd
systemctl start $unit systemd-user-sessions
changed=
add 'AuthorizedKeysCommand /bin/cat /etc/ssh/blackstart.pub' $config
add 'AuthorizedKeysCommandUser root' $config
if [ "$port" != 22 ] && ! sshd -T | grep -qx "port $port"; then
  for one in $(sshd -T | sed -n 's/^port //p') "$port"; do add "Port $one" $config; done
fi
[ -n "$changed" ] || exit 0
systemctl is-active $unit.socket || exec systemctl reload $unit
systemctl stop $unit.socket $unit
systemctl daemon-reload
if ! systemctl show -p Listen $unit.socket | grep -q ":$port "; then
  mkdir -p /etc/systemd/system/$unit.socket.d
  printf '[Socket]\nListenStream=0.0.0.0:%s\n' "$port" >> /etc/systemd/system/$unit.socket.d/blackstart.conf
  systemctl daemon-reload
fi
systemctl start $unit.socket
systemctl start $unit`;

/** Gives a machine what the user's servers have before the playbook runs: the account, its rights and the SSH port. */
export async function allowLogin(
  docker: Docker,
  guest: Guest,
  { user, port, publicKey }: Login,
): Promise<void> {
  await inGuest(docker, guest, {
    purpose: `let ${user} log in`,
    script: ALLOW,
    args: [user, String(port), publicKey],
  });
}
