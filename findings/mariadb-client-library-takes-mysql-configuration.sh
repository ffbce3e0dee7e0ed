#!/usr/bin/env bash
# Debian's client library libmariadb3 conflicts with no MySQL package, but it depends on mariadb-common. If a MySQL server has made
# its own file the alternative for /etc/mysql/my.cnf, mariadb-common installs its file again with a higher priority. The MySQL server
# then reads MariaDB's configuration at its next start, and no longer its own folder mysql.conf.d.
# Seen with mariadb-common 1:10.11 and mysql-common 5.8+1.1.0 of Debian 12:
#   with MySQL: /etc/mysql/mysql.cnf
#   with mariadb-common: /etc/mysql/mariadb.cnf
# Needs: Debian 12, and root. The packages are installed into overlays of /etc, /usr and /var, in a mount namespace.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download -qq 'mysql-common=5.8+1.1.0' mariadb-common 2>/dev/null
dpkg-deb --field mariadb-common_*.deb Version | grep '^1:10\.11\.'

# shellcheck disable=SC2016 # The inner shell expands the text.
unshare --mount bash -euc '
    mkdir layers && mount -t tmpfs none layers
    for folder in etc usr var; do
        mkdir layers/$folder layers/$folder.work
        mount -t overlay none -o "lowerdir=/$folder,upperdir=$PWD/layers/$folder,workdir=$PWD/layers/$folder.work" /$folder
    done
    dpkg --purge --force-depends mariadb-common >/dev/null 2>&1
    dpkg --install mysql-common_*.deb >/dev/null
    # The package of a MySQL server registers its file with this command of mysql-common.
    touch /etc/mysql/mysql.cnf
    /usr/share/mysql-common/configure-symlinks install mysql /etc/mysql/mysql.cnf >/dev/null
    echo "with MySQL: $(readlink -f /etc/mysql/my.cnf)"
    dpkg --install mariadb-common_*.deb >/dev/null
    echo "with mariadb-common: $(readlink -f /etc/mysql/my.cnf)"' | tee seen
printf '%s\n' 'with MySQL: /etc/mysql/mysql.cnf' 'with mariadb-common: /etc/mysql/mariadb.cnf' | cmp - seen
