#!/bin/sh
# Checks that a Debian package or the portable archive deploys over SSH from a computer that has nothing else but OpenSSH.
# trypackage.sh and tryportable.sh run this script as root in a clean Debian, with a copy of tests/hosts in the folder hosts.
# Usage: sh ssh.sh FILE
set -eu
install() { apt-get install -q -y --no-install-recommends "$@" >>apt.log 2>&1 || { cat apt.log; exit 1; }; }

echo "Deploying over SSH with only $1 and OpenSSH"
apt-get update -q >apt.log
install openssh-client
case $1 in
*.deb) install "./$1" ;;
*) tar -C /usr/local/bin --strip-components=1 -xzf "$1" ;;
esac

# The simulated hosts need more programs, so das-setup runs in a copy of the system as it is now. It shares /tmp with the test,
# and /etc/passwd, in which the test sets the home folder for SSH.
mkdir /bare
tar -C / --one-file-system --exclude=./bare --exclude=./ccache --exclude=./mnt --exclude=./var/cache/apt -c . | tar -C /bare -x
cat >das-setup <<'END'
#!/bin/sh
exec unshare --mount sh -ec '
    for path in /dev /proc /tmp /etc/passwd; do mount --rbind "$path" "/bare$path"; done
    PATH=/usr/local/bin:$PATH exec chroot /bare das-setup "$@"' sh "$@"
END
chmod 755 das-setup

install iproute2 openssh-server openssl python3 sudo
python3 -B hosts/run.py das-setup --scenario sudo_without_password
