#!/bin/sh
# Unpacks the portable archive into a folder with a space in its name, and tries it as an ordinary user. tryportable.sh runs
# this script as root in a clean Debian, in which only apt has network access.
set -eu
useradd --create-home person
cd /home/person
download="/home/person/my tools"
become_person="setpriv --reuid=person --regid=person --clear-groups env HOME=/home/person USER=person DISPLAY=:0"

# as_ordinary_user COMMAND...: runs COMMAND as an unprivileged user without network access.
# shellcheck disable=SC2086 # The command must be split into words.
as_ordinary_user() { unshare --net $become_person PATH="$download:/usr/bin:/bin" "$@"; }

# expect_missing_program PROGRAM COMMAND...: exits with an error unless COMMAND fails with a message that names PROGRAM.
expect_missing_program() {
    program=$1
    shift
    if as_ordinary_user "$@" >message 2>&1 || ! grep -w "$program" message; then
        echo "'$*' did not report that $program is missing:" >&2
        cat message >&2
        exit 1
    fi
}

as_ordinary_user mkdir "$download"
as_ordinary_user tar -C "$download" --strip-components=1 -xzf /mnt/*.tar.gz

echo "Checking that the download contains all libraries except glibc"
if find "$download/lib" -name '*.so*' -exec ldd {} + 2>&1 | grep 'not found'; then
    exit 1
fi

echo "Creating bundles with the command line"
as_ordinary_user sh /mnt/commandline.sh

echo "Opening the window on an X server"
mkdir -p /tmp/.X11-unix
ln -s /mnt/x-socket /tmp/.X11-unix/X0
as_ordinary_user env QT_QPA_PLATFORM=xcb das-setup-wizard sample/sample.dasplan --screenshots pages
test "$(find pages -name '*.png' -size +20k | wc -l)" -ge 8

echo "Checking that missing programs are named"
export DAS_SETUP_MYSQL_PASSWORD=sample DAS_SETUP_SVN_PASSWORD=sample
expect_missing_program ssh das-setup import admin@192.0.2.11
expect_missing_program ssh das-setup deploy sample/sample.dasplan --user admin --yes
expect_missing_program mariadbd das-setup sandbox sandbox --once
unset DAS_SETUP_MYSQL_PASSWORD DAS_SETUP_SVN_PASSWORD

echo "Running the sandbox with the system's MariaDB and Subversion"
{ apt-get update -q && apt-get install -q -y --no-install-recommends mariadb-client-core-10.5 mariadb-server-core-10.5 subversion; } \
    >apt.log 2>&1 || { cat apt.log; exit 1; }
$become_person "$download/das-setup" sandbox sandbox --once
