#!/bin/sh
# Creates the databases and tables of the cluster. On MySQL and PostgreSQL, a database that has tables stays as it is.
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

print_count_query() { # SCHEMA
    echo "SELECT CONCAT('tables=', COUNT(*)) AS found FROM information_schema.tables WHERE table_schema = $1;"
}

is_empty() { # DATABASE RESULT_OF_THE_QUERY
    case $2 in *tables=0*) return 0 ;; esac
    printf '%s has tables, and stays as it is.\n' "$1"
    return 1
}

# MySQL
ask '192.0.2.53, root'
MYSQL_PWD=$password
export MYSQL_PWD
mysql -h 192.0.2.53 -P 3306 -u root < "$here"/create-databases.sql
case $(mysql -N -h 192.0.2.53 -P 3306 -u root -e 'SELECT VERSION()') in
5.[0-6].* | *MariaDB*)
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root dasnode1 < /dev/stdin)
if is_empty dasnode1 "$found"; then
mysql -h 192.0.2.53 -P 3306 -u root dasnode1 < dbscripts/mysql.sql
fi
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root dasnode2 < /dev/stdin)
if is_empty dasnode2 "$found"; then
mysql -h 192.0.2.53 -P 3306 -u root dasnode2 < dbscripts/mysql.sql
fi
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root userdb < /dev/stdin)
if is_empty userdb "$found"; then
mysql -h 192.0.2.53 -P 3306 -u root userdb < dbscripts/mysql.sql
fi
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root regdb < /dev/stdin)
if is_empty regdb "$found"; then
mysql -h 192.0.2.53 -P 3306 -u root regdb < dbscripts/mysql.sql
fi
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root metrics < /dev/stdin)
if is_empty metrics "$found"; then
mysql -h 192.0.2.53 -P 3306 -u root metrics < dbscripts/metrics/mysql.sql
fi
;;
*)
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root dasnode1 < /dev/stdin)
if is_empty dasnode1 "$found"; then
mysql --init-command="SET SESSION sql_mode=''" -h 192.0.2.53 -P 3306 -u root dasnode1 < dbscripts/mysql.sql
fi
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root dasnode2 < /dev/stdin)
if is_empty dasnode2 "$found"; then
mysql --init-command="SET SESSION sql_mode=''" -h 192.0.2.53 -P 3306 -u root dasnode2 < dbscripts/mysql.sql
fi
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root userdb < /dev/stdin)
if is_empty userdb "$found"; then
mysql --init-command="SET SESSION sql_mode=''" -h 192.0.2.53 -P 3306 -u root userdb < dbscripts/mysql.sql
fi
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root regdb < /dev/stdin)
if is_empty regdb "$found"; then
mysql --init-command="SET SESSION sql_mode=''" -h 192.0.2.53 -P 3306 -u root regdb < dbscripts/mysql.sql
fi
found=$(print_count_query 'DATABASE()' | mysql -h 192.0.2.53 -P 3306 -u root metrics < /dev/stdin)
if is_empty metrics "$found"; then
mysql -h 192.0.2.53 -P 3306 -u root metrics < dbscripts/metrics/mysql.sql
fi
;;
esac
