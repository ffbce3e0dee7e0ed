#!/bin/sh
# Configures ccache and defines install_missing. The other scripts in this folder source this file.

# These settings let ccache reuse its results in every checkout of the same sources.
export CCACHE_BASEDIR="$PWD" CCACHE_DEPEND=1
export CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime,locale

# install_missing FILE...: installs the Debian packages that the files list, one per line, unless they are installed.
# Exits with an error if that fails, or if the user is not root and sudo is missing.
install_missing() {
    missing=
    # shellcheck disable=SC2013 # Each line is a single word.
    for package in $(cat "$@"); do
        state=$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null || true)
        [ "$state" = installed ] || missing="$missing $package"
    done
    [ -n "$missing" ] || return 0
    as_root=
    if [ "$(id -u)" -ne 0 ]; then
        command -v sudo >/dev/null || { echo "Missing packages:$missing. Install them, or run this as root." >&2; exit 1; }
        as_root=sudo
    fi
    echo "Installing:$missing"
    $as_root apt-get update -q
    policy=/usr/sbin/policy-rc.d
    [ ! -e "$policy" ] || policy=
    forbid_services
    # shellcheck disable=SC2086 # The list must be split into words.
    $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends $missing || { allow_services; exit 1; }
    allow_services
    # Disable the newly installed servers, so that they do not start at the next boot either.
    for service in openssh-server:ssh postgresql:postgresql; do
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
