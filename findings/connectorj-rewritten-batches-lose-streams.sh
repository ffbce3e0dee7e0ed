#!/usr/bin/env bash
# With rewriteBatchedStatements=true, executeBatch() of MySQL Connector/J 5.1.49 throws a NullPointerException if a row binds
# a stream without a length. JDBC 4.0 allows that with PreparedStatement.setBinaryStream(int, InputStream). The same batch
# succeeds without the option, and with Connector/J 8.0.33. A caller that catches only SQLException loses the batch, and its
# thread ends.
# Seen on MySQL 5.7.20:
#   5.1.49 rewriteBatchedStatements=false: stored 2
#   5.1.49 rewriteBatchedStatements=true: java.lang.NullPointerException
#   8.0.33 rewriteBatchedStatements=true: stored 2
# Needs: maven, micromamba, a JDK. The script runs in its own network namespace.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
copy=org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy
for artifact in mysql:mysql-connector-java:5.1.49 com.mysql:mysql-connector-j:8.0.33; do
    mvn -B -ntp -q "$copy" -Dartifact="$artifact" -DoutputDirectory="$work"
done
micromamba create -y -q -p "$work/server" -c conda-forge mysql=5.7.20
cat > Batch.java <<'JAVA'
import java.io.ByteArrayInputStream;
import java.sql.*;

public class Batch {
    public static void main(String[] option) throws Exception {
        String url = "jdbc:mysql://127.0.0.1/test?useSSL=false&rewriteBatchedStatements=" + option[0];
        try (Connection connection = DriverManager.getConnection(url, "root", "")) {
            connection.createStatement().execute("CREATE TEMPORARY TABLE records (id INT, data BLOB)");
            PreparedStatement insert = connection.prepareStatement("INSERT INTO records VALUES (?, ?)");
            for (int id = 0; id < 2; ++id) {
                insert.setInt(1, id);
                insert.setBinaryStream(2, new ByteArrayInputStream(new byte[] {1, 2, 3}));
                insert.addBatch();
            }
            insert.executeBatch();
            ResultSet count = connection.createStatement().executeQuery("SELECT count(*) FROM records");
            count.next();
            System.out.println("stored " + count.getInt(1));
        } catch (RuntimeException error) {
            System.out.println(error.getClass().getName());
        }
    }
}
JAVA
javac Batch.java
cat > inside.sh <<'SH'
ip link set lo up
mysqld="server/bin/mysqld --no-defaults --user=root --basedir=$PWD/server --datadir=$PWD/data"
$mysqld --initialize-insecure > server.log 2>&1
$mysqld --bind-address=127.0.0.1 --skip-name-resolve --socket="$PWD/socket" --init-file="$PWD/init.sql" >> server.log 2>&1 &
until (exec 3<> /dev/tcp/127.0.0.1/3306) 2> /dev/null; do sleep 0.2; done
echo "5.1.49 rewriteBatchedStatements=false: $(java -cp .:mysql-connector-java-5.1.49.jar Batch false 2>&1 | tail -1)"
echo "5.1.49 rewriteBatchedStatements=true: $(java -cp .:mysql-connector-java-5.1.49.jar Batch true 2>&1 | tail -1)"
echo "8.0.33 rewriteBatchedStatements=true: $(java -cp .:mysql-connector-j-8.0.33.jar Batch true 2>&1 | tail -1)"
SH
echo "CREATE DATABASE test; CREATE USER 'root'@'127.0.0.1'; GRANT ALL ON *.* TO 'root'@'127.0.0.1';" | tr ';' '\n' |
    sed 's/$/;/; /^ *;$/d' > init.sql
unshare --map-root-user --net --pid --fork --kill-child --mount-proc bash inside.sh | tee seen
grep -qx '5.1.49 rewriteBatchedStatements=false: stored 2' seen
grep -qx '5.1.49 rewriteBatchedStatements=true: java.lang.NullPointerException' seen
grep -qx '8.0.33 rewriteBatchedStatements=true: stored 2' seen
