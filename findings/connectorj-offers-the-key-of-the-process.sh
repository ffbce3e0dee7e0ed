#!/usr/bin/env bash
# A Java server that names its own keystore in javax.net.ssl.keyStore can no longer open an encrypted connection to MySQL.
# Connector/J offers that key as a client certificate, although the user needs none. MySQL as it is installed cannot verify
# it, and ends the handshake. The driver reports only "Communications link failure", as it does for a closed port.
# fallbackToSystemKeyStore=false prevents that in Connector/J 8.0.33, and version 5.1.49 ignores that parameter.
# Seen with MySQL 8.4.2 and OpenJDK 17:
#   5.1.49 and 8.0.33 without a keystore: opened
#   5.1.49 and 8.0.33 with a keystore: SQL state 08S01
#   with a keystore and fallbackToSystemKeyStore=false: 5.1.49 has SQL state 08S01, and 8.0.33 opens
# Needs: maven, micromamba, a JDK of 11 or newer. The script runs in its own network namespace.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
copy=org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy
for artifact in mysql:mysql-connector-java:5.1.49 com.mysql:mysql-connector-j:8.0.33; do
    mvn -B -ntp -q "$copy" -Dartifact="$artifact" -DoutputDirectory="$work" > maven.log 2>&1 || { cat maven.log; exit 1; }
done
micromamba create -y -q -p "$work/mysql" -c conda-forge mysql-server=8.4.2
keytool -genkeypair -keyalg RSA -dname CN=localhost -storetype JKS -keystore server.jks -storepass secret -keypass secret 2> /dev/null
cat > Open.java <<'JAVA'
import java.sql.*;

public class Open {
    static String open(String parameters) {
        String url = "jdbc:mysql://127.0.0.1/?useSSL=true&requireSSL=true&verifyServerCertificate=false" + parameters;
        try (Connection connection = DriverManager.getConnection(url, "root", "")) {
            return "opened";
        } catch (SQLException error) {
            return error.getSQLState();
        }
    }

    public static void main(String[] arguments) {
        System.out.println(open("") + ", with the parameter " + open("&fallbackToSystemKeyStore=false"));
    }
}
JAVA
cat > serve.sh <<'SH'
ip link set lo up
server=(mysql/bin/mysqld --no-defaults --user=root --datadir="$PWD/data" --socket="$PWD/socket" --mysqlx=OFF)
"${server[@]}" --initialize-insecure > log 2>&1
"${server[@]}" > log 2>&1 &
until grep -q 'ready for connections' log; do
    kill -0 $! || { cat log; exit 1; }
    sleep 0.2
done
key=(-Djavax.net.ssl.keyStore=server.jks -Djavax.net.ssl.keyStorePassword=secret)
for driver in 5.1.49 8.0.33; do
    echo "$driver without a keystore: $(java -cp mysql-connector-*-"$driver".jar Open.java)"
    echo "$driver with a keystore: $(java "${key[@]}" -cp mysql-connector-*-"$driver".jar Open.java)"
done
kill $!
wait $! || true
SH
unshare -rn bash serve.sh | tee seen
diff - seen <<'SEEN'
5.1.49 without a keystore: opened, with the parameter opened
5.1.49 with a keystore: 08S01, with the parameter 08S01
8.0.33 without a keystore: opened, with the parameter opened
8.0.33 with a keystore: 08S01, with the parameter opened
SEEN
