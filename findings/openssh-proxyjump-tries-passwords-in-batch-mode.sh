#!/usr/bin/env bash
# The ssh that ProxyJump starts for the jump host gets none of the -o options of the command line, but it inherits SSH_ASKPASS.
# In spite of BatchMode=yes, it therefore asks for a password. When the askpass program fails, as it does for "Cancel", ssh does
# not give up but tries three times with an empty password. A server counts these attempts as failed sign-ins.
# Seen with OpenSSH 10.5p1:
#   direct: 0 prompts, 0 password attempts
#   as a jump host: 3 prompts, 3 password attempts
# Needs: micromamba, root, unshare, ip.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q -p "$work/openssh" -c conda-forge openssh=10.5p1
export PATH=$work/openssh/bin:$PATH SSH_ASKPASS=$work/askpass SSH_ASKPASS_REQUIRE=force
ssh -V
ssh-keygen -q -t ed25519 -N '' -f host-key
printf '#!/bin/sh\necho "$1" >>%s/prompts\nexit 1\n' "$work" >askpass
chmod +x askpass
printf '%s\n' 'User nobody' 'LogLevel DEBUG2' 'StrictHostKeyChecking no' "UserKnownHostsFile $work/known-hosts" >config
cat >try <<'SH'
ip link set lo up
mount -t tmpfs none /var && mkdir /var/empty # This sshd needs that folder.
"$(command -v sshd)" -D -f /dev/null -h "$PWD/host-key" -o PidFile=none -o ListenAddress=127.0.0.1 -o KbdInteractiveAuthentication=no &
trap "kill $!" EXIT
until ssh-keyscan 127.0.0.1 >/dev/null 2>&1; do kill -0 $! && sleep 0.2 || exit 1; done
try() {
    name=$1
    shift
    : >prompts
    attempts=$(ssh -F config -o BatchMode=yes "$@" true 2>&1 </dev/null | grep -c 'we sent a password packet')
    echo "$name: $(wc -l <prompts) prompts, $attempts password attempts"
}
try direct 127.0.0.1
try 'as a jump host' -J 127.0.0.1 127.0.0.2
SH
unshare -nm sh try | tee seen
printf '%s\n' 'direct: 0 prompts, 0 password attempts' 'as a jump host: 3 prompts, 3 password attempts' | cmp - seen
