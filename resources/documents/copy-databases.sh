#!/bin/sh
# Copies the databases of the cluster to their new places. Run it once, after databases.sh, while all nodes are stopped.
# Usage: sh copy-databases.sh
# The script signs in as the nodes' database users, and only reads the old databases. If your servers need TLS, set up
# your database client for it first, for example in ~/.my.cnf or with PGSSLMODE.
{{! model/setup/output/databasemoves.cpp has the values, which are already quoted for the shell. }}
set -eu
trap 'stty echo 2>/dev/null || :' EXIT

fail() {
    echo "$*" >&2
    exit 1
}

for program in {{#mysql}}mysql mysqldump {{/mysql}}{{#postgresql}}psql pg_dump {{/postgresql}}awk; do
    command -v "$program" >/dev/null || fail "$program is not installed, so nothing was copied."
done

ask() { # SERVER, USER
    printf 'Password for %s: ' "$1" >&2
    stty -echo 2>/dev/null || :
    IFS= read -r password
    stty echo 2>/dev/null || :
    echo >&2
}
{{#accounts}}

ask {{{hostAndUser}}}
password{{number}}=$password
server{{number}}() { # CLIENT ARGUMENT...
    client=$1
    shift
    {{variable}}=$password{{number}} "$client" {{{options}}} "$@"
}
{{/accounts}}
{{#mysql}}

count_mysql() { # SERVER DATABASE
    statements=$("$1" mysql -N -B -r --database="$2" -e "
        SELECT CONCAT('SELECT ', QUOTE(LOWER(table_name)), ', COUNT(*) FROM \`', REPLACE(table_name, '\`', '\`\`'), '\`;')
        FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'") || return
    printf '%s\n' "$statements" | "$1" mysql -N -B --database="$2"
}

copy_mysql() { # SERVER DATABASE NEW_SERVER NEW_DATABASE
    # Only the client of MySQL knows the last two options.
    "$1" mysqldump --hex-blob --no-tablespaces --skip-lock-tables --default-character-set=utf8mb4 \
        --loose-column-statistics=0 --loose-set-gtid-purged=OFF -- "$2" | "$3" mysql --database="$4"
}
{{/mysql}}
{{#postgresql}}

count_postgresql() { # SERVER DATABASE SCHEMA
    "$1" psql -X -A -t -F ' ' -v ON_ERROR_STOP=1 -v schema="$3" -d "$2" <<'SQL'
SELECT format('SELECT %L, count(*) FROM %I.%I', tablename, schemaname, tablename) FROM pg_tables WHERE schemaname = :'schema'
\gexec
SQL
}

copy_postgresql() { # SERVER DATABASE NEW_SERVER NEW_DATABASE SCHEMA
    tables=$(count_postgresql "$1" "$2" "$5") || return
    [ -n "$tables" ] || return 0 # pg_dump fails if no table matches.
    "$1" pg_dump --clean --if-exists --no-owner --no-acl -t "\"$5\".*" -d "$2" |
        "$3" psql -X -q -o /dev/null -1 -v ON_ERROR_STOP=1 -f - -d "$4"
}
{{/postgresql}}

# Sets `rows` to the name and the number of rows of each table that has any.
count() { # KIND SERVER DATABASE SCHEMA
    rows=$("count_$1" "$2" "$3" "$4") || fail "The database $3 cannot be read. Keep the nodes stopped, and correct the error above."
    rows=$(printf '%s\n' "$rows" | awk '$NF > 0' | sort)
}

check() { # KIND SERVER DATABASE NEW_SERVER NEW_DATABASE [SCHEMA]
    count "$1" "$2" "$3" "${6-}"
    count "$1" "$4" "$5" "${6-}"
    [ -z "$rows" ] || fail "The new database $5 has rows, so nothing was copied. If it is the old one under another address," \
        "or was copied before, it needs no copy. Otherwise it must be empty."
}

copy() { # KIND SERVER DATABASE NEW_SERVER NEW_DATABASE [SCHEMA]
    remedy='Start no node. Drop the new databases, and run databases.sh and this script again.'
    "copy_$1" "$2" "$3" "$4" "$5" "${6-}" || fail "$3 was not copied. $remedy"
    count "$1" "$4" "$5" "${6-}"
    copied_rows=$rows
    count "$1" "$2" "$3" "${6-}"
    [ "$copied_rows" = "$rows" ] || fail "The copy of $3 has other numbers of rows. Are all nodes stopped? $remedy"
    printf '%s\n' "$rows" | awk '{ sum += $NF } END { printf "%.0f rows ", sum }'
    printf 'were copied from %s to the new %s.\n' "$3" "$5"
}

for step in check copy; do
{{#copies}}
    $step {{{.}}}
{{/copies}}
done
echo 'All databases were copied. The nodes may start.'
