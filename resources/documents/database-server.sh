{{! The commands of databases.sh for one database server. The values are already quoted for the shell. }}
{{#asksForTls}}
{{! The script cannot demand TLS itself, because the clients of MySQL and MariaDB have the same name but different options,
    and no client reads Java's truststores. }}
echo 'Warning: Before you enter the password, set up your database client to require TLS, for example in ~/.my.cnf or with PGSSLMODE. The plan asks for TLS, but this script does not enforce it.' >&2
{{/asksForTls}}
{{#passwordVariable}}
ask {{{hostAndUser}}}
{{passwordVariable}}=$password
export {{passwordVariable}}
{{/passwordVariable}}
{{#usesSqlPlus}}
run_sqlplus() ( # USER@DATABASE SCRIPT. Stops at the script's first error, and ends SQL*Plus after it.
    folder=$(mktemp -d)
    trap 'rm -r "$folder"' EXIT
    printf '%s\n' 'WHENEVER SQLERROR EXIT FAILURE' 'WHENEVER OSERROR EXIT FAILURE' "@$2" EXIT >"$folder/run.sql"
    sqlplus -L "$1" @"$folder/run.sql"
)
{{/usesSqlPlus}}
{{{createDatabases}}}
{{^dependsOnMySqlVersion}}
{{{createTables}}}
{{/dependsOnMySqlVersion}}
{{#dependsOnMySqlVersion}}
case $(mysql -N -h {{{host}}} -P {{port}} -u {{{user}}} -e 'SELECT VERSION()') in
5.[0-6].* | *MariaDB*)
{{{createTables}}}
;;
*)
{{{createTablesInStrictMode}}}
;;
esac
{{/dependsOnMySqlVersion}}
