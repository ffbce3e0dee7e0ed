#!/bin/sh
# Configures ccache, and defines the functions that prepare a build. The other scripts in this folder source this file.

# These settings let ccache work with precompiled headers. It reuses its results only in a checkout with the same path, because the
# sources that CMake generates for a unity build contain absolute paths.
export CCACHE_BASEDIR="$PWD" CCACHE_DEPEND=1
export CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime,locale

# has_program NAME: succeeds if the program is installed. Besides the PATH, it searches /usr/sbin and /usr/libexec, where server
# programs are installed.
has_program() { command -v "$1" >/dev/null || [ -x "/usr/sbin/$1" ] || [ -x "/usr/libexec/$1" ]; }

# install_missing FILE...: installs the Debian packages that the files list, one per line, unless they are installed.
# If this system or user cannot install them, the function says so and sets has_all_packages to false. The caller continues,
# because the software may have been installed in another way. Exits if the installation itself fails.
# shellcheck disable=SC2034,SC2086 # The callers read has_all_packages. The lists must be split into words.
install_missing() {
    has_all_packages=false
    if ! has_program apt-get || ! has_program dpkg-query; then
        echo "This system does not use Debian's packages, so this script installs nothing."
        return 0
    fi
    missing=
    # shellcheck disable=SC2013 # Each line is a single word.
    for package in $(cat "$@"); do
        state=$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null || true)
        [ "$state" = installed ] || missing="$missing $package"
    done
    if [ -n "$missing" ]; then
        as_root=
        [ "$(id -u)" -eq 0 ] || as_root=sudo
        if ! $as_root true 2>/dev/null; then
            echo "Run this script as root or as a user with sudo to install these packages:$missing"
            return 0
        fi
        $as_root apt-get update -q
        if ! apt-get install --simulate --no-install-recommends $missing >/dev/null; then
            echo "This system does not offer all packages of Debian 12 or 13, so this script installs nothing."
            return 0
        fi
        install_packages
    fi
    has_all_packages=true
}

# Installs the packages in $missing without starting or enabling their services.
install_packages() {
    echo "Installing:$missing"
    policy=/usr/sbin/policy-rc.d
    [ ! -e "$policy" ] || policy=
    forbid_services
    # shellcheck disable=SC2086 # The list must be split into words.
    $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends $missing || { allow_services; exit 1; }
    allow_services
    # Disable the newly installed servers, so that they do not start at the next boot either.
    for service in haproxy:haproxy openssh-server:ssh postgresql:postgresql; do
        case " $missing " in
        *" ${service%:*} "*) [ ! -d /run/systemd/system ] || $as_root systemctl disable --quiet "${service#*:}" ;;
        esac
    done
}

# Prevents packages from starting their services, because the tests start the servers themselves. An existing
# policy-rc.d file is left unchanged.
forbid_services() {
    [ -n "$policy" ] || return 0
    printf '#!/bin/sh\nexit 101\n' | $as_root tee "$policy" >/dev/null
    $as_root chmod 755 "$policy"
}

allow_services() {
    [ -z "$policy" ] || $as_root rm -f "$policy"
}

# can_hold_test_files FOLDER: succeeds if the tests can use FOLDER as their TMPDIR. They need 2 GB there, run programs from it, and
# write in it as several users.
can_hold_test_files() {
    [ "$(stat -L -c %a "$1" 2>/dev/null)" = 1777 ] && [ -w "$1" ] && [ "$(df -Pk "$1" | awk 'NR == 2 { print $4 }')" -gt 7000000 ] &&
        ! grep -q " $1 .*noexec" /proc/mounts
}

# Sets TMPDIR to a folder in memory, if there is a suitable one. The tests write and flush many small files, which costs less there.
keep_test_files_in_memory() {
    if [ -z "${TMPDIR:-}" ] && can_hold_test_files /dev/shm; then
        export TMPDIR=/dev/shm
    fi
}

# configure_release [PROGRAM...]: configures the release build. Exits with a list of what is missing if a build tool, a library
# or one of the given programs is not installed. dependencies.cmake lists the missing libraries.
configure_release() {
    missing=
    case $(cmake --version 2>/dev/null) in
    '' | *'version 2.'* | *'version 3.'[0-9].* | *'version 3.1'[0-9].* | *'version 3.2'[0-4].*) missing=" cmake (3.25 or later)" ;;
    esac
    for program in ninja "${CXX:-c++}"; do
        has_program "${program%% *}" || missing="$missing $program"
    done
    is_configured=false
    if [ -z "$missing" ] && cmake --preset release; then
        is_configured=true
    fi
    for program; do
        has_program "$program" || missing="$missing $program"
    done
    if [ -z "$missing" ] && $is_configured; then
        return 0
    fi

    echo >&2
    [ -z "$missing" ] || echo "Install these programs, and run this script again:$missing" >&2
    cat >&2 <<END
If you cannot build DAS Setup here, build the portable archive on a computer with Debian 12: sh packaging/portable.sh
You can then unpack it on any x86-64 Linux, and run it without root.
END
    exit 1
}
