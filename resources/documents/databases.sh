#!/bin/sh
# Creates the databases and tables of the cluster. On MySQL and PostgreSQL, a database that has tables stays as it is.
# Usage: sh databases.sh HOME
# HOME is an installation folder or an unpacked product pack. Its SQL scripts create the tables.
# The script signs in as the nodes' database user. If that user does not exist yet, first enter its
# password in the SQL file next to this script, and run that file as an administrator.
set -e
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P)
cd -- "${1:?enter an installation folder or unpacked pack}{{#serverFolder}}/{{.}}{{/serverFolder}}"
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
{{#servers}}

{{#hasHost}}
# {{title}}
{{/hasHost}}
{{^hasHost}}
# {{title}}: replace HOST with the address of the database server, and uncomment the commands.
echo 'Enter the host of {{title}} in this script' >&2
{{/hasHost}}
{{! database-server.sh has these commands. }}
{{{commands}}}
{{/servers}}
