# Runs the survey after the boot, in a login through SSH, as Ansible would.
set -e
until systemctl is-system-running | grep -qE 'running|degraded'; do sleep 5; done
mkdir -p /root/.ssh
[ -e /root/.ssh/id_ed25519 ] || ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys
env -i ssh -n -o LogLevel=error -o StrictHostKeyChecking=accept-new 127.0.0.1 python3 /srv/survey.py
