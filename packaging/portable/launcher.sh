#!/bin/sh
# Starts the program of the same name in the folder lib. A symbolic link to this script also works.
# The programs find their libraries without LD_LIBRARY_PATH, which would also affect ssh and Java.
script=$(readlink -f "$0")
folder=${script%/*}

export MARIADB_PLUGIN_DIR="$folder/lib/mariadb"
export FONTCONFIG_FILE="${FONTCONFIG_FILE:-$folder/share/fonts.conf}" FONTCONFIG_PATH="${FONTCONFIG_PATH:-/etc/fonts}"
# Debian, Red Hat and SUSE keep the trusted certificates in different files.
for file in /etc/ssl/certs/ca-certificates.crt /etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem /etc/ssl/ca-bundle.pem; do
    [ ! -f "$file" ] || export SSL_CERT_FILE="${SSL_CERT_FILE:-$file}"
done
exec "$folder/lib/${script##*/}" "$@"
