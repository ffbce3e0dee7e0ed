#!/bin/sh
# Lints the packages in build/release/packages, their programs, their manual, desktop files, man pages and completions.
# It also runs the programs with the C++ libraries of this Debian release.
# Usage: sh packaging/checkpackage.sh
set -eu
cd "$(dirname "$0")/.."

# Three lintian warnings are suppressed. The changelog closes no Debian bug, because the packages are not uploaded to
# Debian's archive. The Java class for the JDBC test is not in a jar, because only das-setup uses it. postinst
# sets an alternative only to restore the choice that the system had.
lintian --allow-root --fail-on error,warning \
    --suppress-tags initial-upload-closes-no-bugs,package-installs-java-bytecode \
    --suppress-tags maintainer-script-sets-alternative-improperly build/release/packages/*.deb

# The guide's first cluster needs these programs, so a default installation must bring them.
for package in default-jre-headless maven; do
    if ! dpkg-deb --field build/release/packages/das-setup_*.deb Recommends | grep -q -w "$package"; then
        echo "The package das-setup does not recommend $package." >&2
        exit 1
    fi
done

# Control flow protection is not checked, because Debian's C runtime start files are built without it.
hardening-check --nocfprotection build/release/app/das-setup build/release/app/das-setup-wizard
# The _FORTIFY_SOURCE check is skipped for das-sql. The compiler proves its only buffer access safe, so it emits no
# fortified calls.
hardening-check --nocfprotection --nofortify build/release/libexec/das-setup/das-sql

# The programs must work with Debian's own C++ libraries, although this computer may also have those of a newer GCC. The links lead to
# the packages' files, because ldconfig points the usual links to the newest version in a folder.
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
for package in build/release/packages/*.deb; do
    dpkg-deb --extract "$package" "$folder"
done
python3 packaging/checklinks.py "$folder/usr/share/doc/das-setup"
architecture=$(dpkg --print-architecture)
ln -s "$(dpkg -L "libstdc++6:$architecture" | grep '/libstdc++\.so\.6\.[0-9.]*$')" "$folder/libstdc++.so.6"
ln -s "$(dpkg -L "libgcc-s1:$architecture" | grep '/libgcc_s\.so\.1$')" "$folder/libgcc_s.so.1"
with_debians_libraries() {
    env -i LD_LIBRARY_PATH="$folder" PATH="$folder/usr/bin:/usr/bin:/bin" HOME="$folder" LC_ALL=C.UTF-8 QT_QPA_PLATFORM=offscreen "$@"
}
with_debians_libraries sh packaging/clean/commandline.sh
with_debians_libraries das-setup-wizard "$folder/sample/sample.dasplan" --screenshots "$folder/pages"
test "$(find "$folder/pages" -name '*.png' -size +4k | wc -l)" -ge 8
if with_debians_libraries ldd "$folder/usr/libexec/das-setup/das-sql" 2>&1 | grep 'not found'; then
    exit 1
fi

# The README's command must not remove a MySQL server. apt simulates it with a list of packages that has a stand-in for
# one, and lacks MariaDB's server and client.
awk -v RS= -v ORS='\n\n' '!/^Package: mariadb-(server|client)/' /var/lib/dpkg/status >"$folder/status"
for part in server client; do
    printf '%s\n' "Package: mysql-$part-core-8.0" 'Status: install ok installed' 'Version: 8.0' "Architecture: $architecture" \
        "Provides: virtual-mysql-$part-core" "Conflicts: virtual-mysql-$part-core" 'Description: stand-in' '' >>"$folder/status"
done
apt-get --simulate --no-remove --install-recommends -o "Dir::State::status=$folder/status" install ./build/release/packages/*.deb >/dev/null

desktop-file-validate packaging/desktop/*.desktop
appstreamcli validate --no-net --strict --pedantic build/release/packaging/*.metainfo.xml
xmllint --noout packaging/desktop/*.xml packaging/desktop/*.svg resources/appicon/*.svg

shellcheck -s bash build/release/docs/das-setup build/release/docs/das-setup-wizard
for page in build/release/docs/*.1; do
    warnings=$(LC_ALL=C.UTF-8 MANROFFSEQ='' MANWIDTH=80 man --warnings -E UTF-8 -l -Tutf8 -Z "$page" 2>&1 >/dev/null)
    [ -z "$warnings" ] || { printf '%s\n' "$warnings" >&2; exit 1; }
done
