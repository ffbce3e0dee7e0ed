#!/bin/sh
# Creates the databases and tables of the cluster. Run it once, before the first start.
# Usage: sh databases.sh HOME
# HOME is an installation folder or an unpacked product pack. Its SQL scripts create the tables.
# The script signs in as the nodes' database user. If that user does not exist yet, first enter its
# password in the SQL file next to this script, and run that file as an administrator.
set -e
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P)
cd -- "${1:?enter an installation folder or unpacked pack}"
trap 'stty echo 2>/dev/null || :' EXIT

ask() { # SERVER, USER
    printf 'Password for %s: ' "$1" >&2
    stty -echo 2>/dev/null || :
    IFS= read -r password
    stty echo 2>/dev/null || :
    echo >&2
}

# MySQL
ask '192.0.2.53, root'
MYSQL_PWD=$password
export MYSQL_PWD
mysql -h 192.0.2.53 -P 3306 -u root < "$here"/create-databases.sql
case $(mysql -N -h 192.0.2.53 -P 3306 -u root -e 'SELECT VERSION()') in
5.[0-6].* | *MariaDB*)
mysql -h 192.0.2.53 -P 3306 -u root dasnode1 < dbscripts/mysql.sql
mysql -h 192.0.2.53 -P 3306 -u root dasnode2 < dbscripts/mysql.sql
mysql -h 192.0.2.53 -P 3306 -u root userdb < dbscripts/mysql.sql
mysql -h 192.0.2.53 -P 3306 -u root regdb < dbscripts/mysql.sql
mysql -h 192.0.2.53 -P 3306 -u root metrics < dbscripts/metrics/mysql.sql
;;
*)
mysql --init-command="SET SESSION sql_mode=''" -h 192.0.2.53 -P 3306 -u root dasnode1 < dbscripts/mysql.sql
mysql --init-command="SET SESSION sql_mode=''" -h 192.0.2.53 -P 3306 -u root dasnode2 < dbscripts/mysql.sql
mysql --init-command="SET SESSION sql_mode=''" -h 192.0.2.53 -P 3306 -u root userdb < dbscripts/mysql.sql
mysql --init-command="SET SESSION sql_mode=''" -h 192.0.2.53 -P 3306 -u root regdb < dbscripts/mysql.sql
mysql -h 192.0.2.53 -P 3306 -u root metrics < dbscripts/metrics/mysql.sql
;;
esac
