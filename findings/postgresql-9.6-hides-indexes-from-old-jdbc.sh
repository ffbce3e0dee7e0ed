#!/usr/bin/env bash
# PostgreSQL JDBC 9.4-1201 can sign in to PostgreSQL 9.6 and 18, read and write data, and list tables, columns and keys.
# Only DatabaseMetaData.getIndexInfo() fails, because it queries a catalog column that PostgreSQL 9.6 has removed. This stops
# tools that copy a schema or search for a missing index. JDBC 9.4.1212 for Java 7 lists the indexes on all tested servers.
# Seen:
#   PostgreSQL 9.5.4, JDBC 9.4-1201: indexes [records_pkey]
#   PostgreSQL 9.6.3, JDBC 9.4-1201: ERROR: column am.amcanorder does not exist
#   PostgreSQL 18.4, JDBC 9.4-1201: ERROR: column am.amcanorder does not exist
#   PostgreSQL 9.5.4, 9.6.3 and 18.4, JDBC 9.4.1212: indexes [records_pkey]
# Needs: root, maven, micromamba, a JDK. The script runs in its own network namespace.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
for version in 9.4-1201-jdbc41 9.4.1212.jre7; do
    mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
        -Dartifact="org.postgresql:postgresql:$version" -DoutputDirectory="$work"
done
for version in 9.5.4 9.6.3 18.4; do
    micromamba create -y -q -p "$work/$version" -c conda-forge "postgresql=$version"
done
cat > Indexes.java <<'JAVA'
import java.sql.*;
import java.util.*;

public class Indexes {
    public static void main(String[] port) throws Exception {
        String url = "jdbc:postgresql://127.0.0.1:" + port[0] + "/postgres";
        try (Connection connection = DriverManager.getConnection(url, "postgres", "")) {
            connection.createStatement().execute("CREATE TEMPORARY TABLE records (id INT PRIMARY KEY)");
            List<String> names = new ArrayList<>();
            ResultSet indexes = connection.getMetaData().getIndexInfo(null, null, "records", false, true);
            while (indexes.next())
                names.add(indexes.getString("INDEX_NAME"));
            System.out.println("indexes " + names);
        } catch (SQLException error) {
            System.out.println(error.getMessage().split("\n")[0]);
        }
    }
}
JAVA
javac Indexes.java
cat > inside.sh <<'SH'
ip link set lo up
chmod 755 .
port=5432
for version in 9.5.4 9.6.3 18.4; do
    as_nobody="setpriv --reuid nobody --regid nogroup --clear-groups"
    install -d -o nobody "$version.data"
    $as_nobody "$version/bin/initdb" -D "$version.data" -U postgres -A trust --locale=C > "$version.log" 2>&1
    $as_nobody "$version/bin/postgres" -D "$version.data" -h 127.0.0.1 -p $port -k '' >> "$version.log" 2>&1 &
    until (exec 3<> /dev/tcp/127.0.0.1/$port) 2> /dev/null; do sleep 0.2; done
    for driver in 9.4-1201-jdbc41 9.4.1212.jre7; do
        echo "$version, $driver: $(java -cp ".:postgresql-$driver.jar" Indexes $port)"
    done
    port=$((port + 1))
done
SH
unshare --net --pid --fork --kill-child --mount-proc bash inside.sh | tee seen
for version in 9.6.3 18.4; do
    grep -qx "$version, 9.4-1201-jdbc41: ERROR: column am.amcanorder does not exist" seen
done
grep -qx "9.5.4, 9.4-1201-jdbc41: indexes \[records_pkey\]" seen
[ "$(grep -c "9.4.1212.jre7: indexes \[records_pkey\]" seen)" = 3 ]
