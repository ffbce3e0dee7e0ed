#!/bin/sh
# Runs COMMAND as root in a temporary, minimal Debian system. FOLDER is mounted there as /mnt, which is also the working
# directory of COMMAND. Downloads are cached in ~/.cache/das-setup.
# Usage: sh packaging/cleandebian.sh RELEASE FOLDER COMMAND...
set -eu
[ "$(id -u)" -eq 0 ] || exec sudo sh "$0" "$@"
release=$1
folder=$2
shift 2
cache=${XDG_CACHE_HOME:-$HOME/.cache}/das-setup
base=$cache/$release.tar
compiled=$(ccache --get-config cache_dir)
root=$(mktemp -d /var/tmp/das-setup.XXXXXX)
trap 'rm -rf --one-file-system "$root"' EXIT
chmod 755 "$root"

mkdir -p "$cache/archives" "$compiled"
if [ ! -f "$base" ]; then
    # shellcheck disable=SC2016 # apt expands the placeholders.
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' | head -n 1)
    debootstrap --variant=minbase "$release" "$root" ${mirror:+"$mirror"} >"$cache/$release.log"
    tar -C "$root" -cf "$base.part" .
    mv "$base.part" "$base"
else
    tar -C "$root" -xf "$base"
fi
# If RELEASE is this computer's release, use the same package sources. The compiler and headers then match, so the
# results in the compiler cache can be reused.
# shellcheck disable=SC2016 # apt expands the placeholders.
apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) $(COMPONENT)' 'Created-By: Packages' 'Origin: Debian' |
    sort -u | grep " $release" >"$root/etc/apt/sources.list.same" &&
    mv "$root/etc/apt/sources.list.same" "$root/etc/apt/sources.list"
rm -f "$root/etc/apt/sources.list.same"
cp /etc/resolv.conf "$root/etc/resolv.conf"
printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d" # Prevents packages from starting their services.
chmod 755 "$root/usr/sbin/policy-rc.d"
echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/fast"
mkdir "$root/ccache"

# Run the temporary Debian system in its own namespaces, so that none of its mounts or processes outlive this script.
# shellcheck disable=SC2016 # The inner shell expands the variables.
unshare --mount --pid --fork --kill-child sh -euc '
    root=$1
    mount --bind "$root" "$root" # Tests can create mount namespaces only if the root folder is a mount point.
    mount -t proc proc "$root/proc"
    mount --rbind /dev "$root/dev"
    mount --rbind /sys "$root/sys"
    mount --bind "$2" "$root/var/cache/apt/archives"
    mount --bind "$3" "$root/ccache"
    mount --bind "$4" "$root/mnt"
    shift 4
    exec env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive CCACHE_DIR=/ccache \
        ${http_proxy:+"http_proxy=$http_proxy"} chroot "$root" sh -c "cd /mnt && exec \"\$@\"" sh "$@"
' sh "$root" "$cache/archives" "$compiled" "$folder" "$@"
