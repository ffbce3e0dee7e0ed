#!/usr/bin/env bash
# PostgreSQL's JDBC driver prepares a statement on the server at its fifth use, and names it S_1 on every connection.
# Behind PgBouncer in transaction mode, the well-known result is the error that S_1 exists or does not exist. But if two
# clients have each prepared their S_1 and then swap server connections, there is no error: one client's INSERT runs as the
# other's, reports one row, and puts it into the wrong table. prepareThreshold=0 prevents it.
# Seen with PgBouncer 1.18.0, PostgreSQL 15 and the driver 42.7.8, after six rows were written to orders and five to audit:
#   default: orders 5, audit 6
#   prepareThreshold=0: orders 6, audit 5
# Needs: root, maven, a JDK, postgresql, and pgbouncer before 1.24; runs in a network namespace of its own.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
    -Dartifact=org.postgresql:postgresql:42.7.8 -DoutputDirectory="$work"
cat > Swap.java <<'JAVA'
import java.sql.*;

public class Swap {
    static PreparedStatement insertFiveRows(String url, String table) throws SQLException {
        Connection connection = DriverManager.getConnection(url, "postgres", "");
        connection.setAutoCommit(false);
        PreparedStatement insert = connection.prepareStatement("INSERT INTO " + table + " VALUES (?)");
        insert.setInt(1, 7);
        for (int i = 0; i < 5; ++i)
            insert.executeUpdate();
        return insert;
    }

    public static void main(String[] options) throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:6432/postgres?" + options[0];
        PreparedStatement orders = insertFiveRows(url, "orders");
        PreparedStatement audit = insertFiveRows(url, "audit");
        orders.getConnection().commit();
        audit.getConnection().commit(); // PgBouncer lends the connection that was returned last.
        orders.executeUpdate();
        orders.getConnection().commit();
    }
}
JAVA
javac Swap.java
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
ignore_startup_parameters = extra_float_digits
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
psql -Xqc 'CREATE TABLE orders (id int); CREATE TABLE audit (id int)'
for options in '' prepareThreshold=0; do
    psql -Xqc 'TRUNCATE orders, audit'
    java -cp .:postgresql-42.7.8.jar Swap "$options"
    echo "${options:-default}: orders $(psql -XAtc 'SELECT count(*) FROM orders'), audit $(psql -XAtc 'SELECT count(*) FROM audit')"
done
SH
unshare --net --pid --fork --kill-child --mount-proc bash inside.sh | tee seen
grep -qx 'default: orders 5, audit 6' seen
grep -qx 'prepareThreshold=0: orders 6, audit 5' seen
