#!/bin/sh
# Installs the packages, tries them and removes them. trypackage.sh runs this script as root in a clean Debian, in which
# only apt has network access.
set -eu
cd /mnt

install() { apt-get install -q -y --no-install-recommends "$@" >>apt.log || { cat apt.log; exit 1; }; }
# as_ordinary_user COMMAND...: runs COMMAND as an unprivileged user without network access.
as_ordinary_user() { unshare --net setpriv --reuid=person --regid=person --clear-groups \
    env HOME=/home/person USER=person "$@"; }
# Prints every file with its checksum, except temporary files and the logs and caches of apt, dpkg and man.
list_files() {
    find / -xdev \( -path /proc -o -path /dev -o -path /tmp -o -path /home -o -path /mnt -o -path /ccache -o -path /var/log \
        -o -path /var/lib/apt -o -path /var/lib/dpkg -o -path /var/cache/apt -o -path /var/cache/man \) -prune \
        -o -type f -exec sha256sum {} + -o -printf '%y %p %l\n' | sort
}

apt-get update -q >apt.log
useradd --create-home person

echo "Trying the command line with only its required packages, beside the configuration of a MySQL server"
mkdir /etc/mysql
touch /etc/mysql/mysql.cnf
update-alternatives --quiet --install /etc/mysql/my.cnf my.cnf /etc/mysql/mysql.cnf 200
install ./das-setup_*.deb
test "$(readlink -f /etc/mysql/my.cnf)" = /etc/mysql/mysql.cnf
if dpkg -s libqt6gui6 >/dev/null 2>&1; then
    echo "The package of the command line depends on Qt GUI." >&2
    exit 1
fi
as_ordinary_user sh /mnt/commandline.sh
test -x /usr/libexec/das-setup/das-sql

echo "Trying the sandbox with the packages that it needs"
install mariadb-client-core mariadb-server-core subversion
setpriv --reuid=person --regid=person --clear-groups env HOME=/home/person das-setup sandbox /home/person/sandbox --once

echo "Trying the wizard with only its required packages"
install ./das-setup-wizard_*.deb
as_ordinary_user env QT_QPA_PLATFORM=offscreen das-setup-wizard /home/person/sample/sample.dasplan --screenshots /home/person/pages
test "$(find /home/person/pages -name '*.png' -size +4k | wc -l)" -ge 8

echo "Removing both packages, and installing the tools of a desktop"
apt-get purge -q -y das-setup das-setup-wizard >>apt.log
install bash-completion desktop-file-utils libglib2.0-bin man-db shared-mime-info x11-utils xdg-utils xdotool xvfb
list_files >before

echo "Trying the desktop integration of both packages"
install ./*.deb
as_ordinary_user sh /mnt/desktop.sh

echo "Checking that the removal leaves no file behind"
apt-get purge -q -y das-setup das-setup-wizard >>apt.log
list_files >after
diff before after
if man -w das-setup das-setup-wizard 2>/dev/null || grep -rl 'das-setup' /etc /usr /var/lib/dpkg; then
    echo "Files of the packages remain after their removal." >&2
    exit 1
fi
