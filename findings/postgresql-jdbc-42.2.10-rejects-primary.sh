#!/usr/bin/env bash
# PostgreSQL JDBC 42.2.10, 42.2.11 and 42.7.8 with a list of hosts. The current manual finds the writable server with
# targetServerType=primary. That value was added in a patch release, and earlier drivers reject it before they connect.
# The older value "master" is the only one that all three accept.
# Seen:
#   42.2.10: primary is rejected, master is accepted
#   42.2.11: primary is accepted, master is accepted
#   42.7.8: primary is accepted, master is accepted
# Needs: root, maven, a JDK. The driver runs in its own network namespace, where no server listens.
set -euo pipefail
expected=$(sed -n 's/^#   //p' "$0")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat > Target.java <<'JAVA'
import java.sql.*;

public class Target {
    static String attempt(String type) throws SQLException {
        try {
            return "" + DriverManager.getConnection("jdbc:postgresql://127.0.0.1,127.0.0.2/db?targetServerType=" + type, "user", "");
        } catch (SQLException error) {
            if (error.getCause() instanceof java.net.ConnectException) return type + " is accepted";
            if (error.getMessage().contains("Invalid targetServerType")) return type + " is rejected";
            throw error;
        }
    }

    public static void main(String[] arguments) throws SQLException {
        System.out.println(arguments[0] + ": " + attempt("primary") + ", " + attempt("master"));
    }
}
JAVA
javac Target.java
for version in 42.2.10 42.2.11 42.7.8; do
    mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
        -Dartifact="org.postgresql:postgresql:$version" -DoutputDirectory="$work" >&2
    unshare -n sh -c "ip link set lo up && exec java -cp .:postgresql-$version.jar Target $version"
done | tee seen
diff - seen <<< "$expected"
