#!/bin/sh
# Installs Debian packages without harm to what is installed: it removes no package, starts and stops no service, and leaves MySQL's
# configuration in place. prepare.sh sources this file.
# shellcheck disable=SC2086 # The lists of packages must be split into words.

conflicts='' # A line for each package that install_missing has left out, because apt would remove others for it.

is_installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

# install_missing FILE...: installs the Debian packages that the files list, one per line, unless they are installed. If some cannot
# be installed, the function says why and sets has_all_packages to false. The caller continues, because it may not need them, or the
# software may have been installed in another way. Exits if the installation itself fails.
# shellcheck disable=SC2034 # The callers read has_all_packages.
install_missing() {
    has_all_packages=false
    if ! has_program apt-get || ! has_program dpkg-query; then
        echo "This system does not use Debian's packages, so this script installs nothing."
        return 0
    fi
    missing=
    # shellcheck disable=SC2013 # Each line is a single word.
    for package in $(cat "$@"); do
        is_installed "$package" || missing="$missing $package"
    done
    if [ -n "$missing" ]; then
        as_root=
        [ "$(id -u)" -eq 0 ] || as_root=sudo
        if ! $as_root true 2>/dev/null; then
            echo "Run this script as root or as a user with sudo to install these packages:$missing"
            return 0
        fi
        run_apt update || echo "A package source could not be read. This script continues with the others."
        run_apt check || true # This waits for the end of another installation, whose half-done state would mislead the choice.
        choose_packages
        [ -z "$chosen" ] || install_chosen_packages
        [ "$chosen" = "$missing" ] || return 0
    fi
    has_all_packages=true
}

# run_apt ARGUMENT...: runs apt-get as root, and repeats it for as long as another package manager is at work. apt's own option
# DPkg::Lock::Timeout does not cover the locks of its lists and its downloads.
run_apt() {
    until apt_errors=$($as_root env LC_ALL=C DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get -q "$@" 2>&1 >&3); do
        case $apt_errors in
        *'Could not get lock'*'. It is held by'* | *'Could not get lock'*'Resource temporarily unavailable'*) ;;
        *) printf '%s\n' "$apt_errors" >&2 && return 1 ;;
        esac
        [ "$apt_errors" = "${awaited_lock:-}" ] || printf '%s\nWaiting for that package manager...\n' "$apt_errors"
        awaited_lock=$apt_errors
        sleep 2
    done 3>&1
    [ -z "$apt_errors" ] || printf '%s\n' "$apt_errors" >&2
}

simulate_installation() { LC_ALL=C apt-get install --simulate --no-install-recommends "$@" 2>/dev/null; }

# Sets `chosen` to those packages in `missing` that apt can install without removing any, and explains why it leaves out the others.
choose_packages() {
    chosen=$missing
    ! simulate_installation --no-remove $chosen >/dev/null || return 0
    chosen='' unavailable=''
    for package in $missing; do
        if simulate_installation --no-remove $chosen "$package" >/dev/null; then
            chosen="$chosen $package"
        elif removed=$(simulate_installation $chosen "$package" | awk '/^(Remv|Purg) / { printf " %s", $2 }') && [ -n "$removed" ]; then
            conflicts="$conflicts  $package would remove$removed
"
        else
            unavailable="$unavailable $package"
        fi
    done
    [ -z "$conflicts" ] || printf 'These packages are not installed, because they conflict with yours:\n%s' "$conflicts"
    [ -z "$unavailable" ] || echo "apt cannot install these packages of Debian 12 and 13 on this system:$unavailable"
    if printf '%s\n' $unavailable | grep -q -x -F -f packaging/packages-build; then
        echo "The build needs some of them, so this script installs nothing."
        chosen=
    fi
}

# Installs the packages in `chosen`. The tests start their servers themselves, so no package may start its service. Their PATH
# therefore has stand-ins for the two commands that do that. Unlike a file /usr/sbin/policy-rc.d, those affect no other installation.
install_chosen_packages() {
    echo "Installing:$chosen"
    new_units=
    for server in haproxy:haproxy.service nginx-common:nginx.service openssh-server:ssh.service openssh-server:ssh.socket \
        pgbouncer:pgbouncer.service postgresql-common:postgresql.service; do
        is_installed "${server%:*}" || new_units="$new_units ${server#*:}"
    done
    mysql_configuration=$(print_mysql_configuration)
    stand_ins=$(mktemp -d)
    trap finish_installation EXIT
    trap 'exit 1' HUP INT TERM
    ln -s /bin/true "$stand_ins/invoke-rc.d"
    ln -s /bin/true "$stand_ins/deb-systemd-invoke"
    if ! run_apt install -y --no-remove --no-install-recommends -o "DPkg::Path=$stand_ins:/usr/sbin:/usr/bin:/sbin:/bin" $chosen; then
        echo "The packages could not be installed. Correct what apt has reported, and run this script again." >&2
        exit 1
    fi
    finish_installation
    trap - EXIT HUP INT TERM
}

# Prints the file that /etc/mysql/my.cnf leads to, if an installed server has chosen it.
print_mysql_configuration() {
    update-alternatives --query my.cnf 2>/dev/null | awk '$1 == "Value:" && $2 !~ /fallback$|^none$/ { print $2 }'
}

# Takes back what the new packages have changed besides their files. This also runs after a failure, and after Ctrl-C.
finish_installation() {
    trap '' HUP INT TERM
    rm -r "$stand_ins"
    for unit in $new_units; do # A new server must not start at the next boot either.
        ! systemctl is-enabled --quiet "$unit" 2>/dev/null || $as_root systemctl disable --quiet "$unit" || true
    done
    # MariaDB's client library needs mariadb-common, which replaces the configuration of an installed MySQL server.
    if [ -n "$mysql_configuration" ] && [ "$(print_mysql_configuration)" != "$mysql_configuration" ]; then
        $as_root update-alternatives --set my.cnf "$mysql_configuration"
    fi
}
