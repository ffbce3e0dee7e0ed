#!/usr/bin/env bash
# Qt's PostgreSQL driver sends "SET bytea_output TO escape" whenever it connects. PgBouncer in transaction mode does not
# track that setting, so it stays on the pooled server connection. A Qt program that only connects and disconnects thereby
# changes how every later client of the pool receives binary data, until PgBouncer closes that connection.
# Seen with Qt 6.4.2, PgBouncer 1.18.0 and PostgreSQL 15:
#   before: \x00ff41
#   after: \000\377A
# Needs: root, g++, pkg-config, qt6-base-dev, libqt6sql6-psql, postgresql, pgbouncer; runs in a network namespace of its own.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat > connect.cpp <<'CPP'
#include <QCoreApplication>
#include <QSqlDatabase>

int main(int argc, char *argv[])
{
    QCoreApplication application(argc, argv);
    return QSqlDatabase::addDatabase("QPSQL").open() ? 0 : 1;
}
CPP
read -r -a flags <<< "$(pkg-config --cflags --libs Qt6Sql)"
g++ -std=c++17 -fPIC connect.cpp -o connect "${flags[@]}"
echo '"postgres" ""' > users.txt
cat > pgbouncer.ini <<'INI'
[databases]
postgres = host=127.0.0.1 port=5432
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = 6432
unix_socket_dir =
auth_type = trust
auth_file = users.txt
pool_mode = transaction
INI
cat > inside.sh <<'SH'
ip link set lo up
chmod 755 .
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | tail -n 1)
as_nobody="setpriv --reuid nobody --regid nogroup --clear-groups"
install -d -o nobody data
$as_nobody "$bin/initdb" -D data -U postgres -A trust --locale=C --no-sync > log 2>&1
$as_nobody "$bin/postgres" -D data -h 127.0.0.1 -k '' >> log 2>&1 &
until "$bin/pg_isready" -q -h 127.0.0.1; do sleep 0.2; done
$as_nobody /usr/sbin/pgbouncer pgbouncer.ini >> log 2>&1 &
export PGHOST=127.0.0.1 PGPORT=6432 PGUSER=postgres
until "$bin/pg_isready" -q; do sleep 0.2; done
echo "before: $(psql -XAtc "SELECT decode('00ff41', 'hex')")"
./connect
echo "after: $(psql -XAtc "SELECT decode('00ff41', 'hex')")"
SH
unshare --net --pid --fork --kill-child --mount-proc bash inside.sh | tee seen
grep -qxF 'before: \x00ff41' seen
grep -qxF 'after: \000\377A' seen
