#!/usr/bin/env bash
# PostgreSQL JDBC 42.2.29 sends the time zone of its Java when it signs in. Java accepts some names that PostgreSQL 18.4 does not
# know, so the same driver, URL and user work on one host and are refused on another. The option -c TimeZone in the URL does not help.
# Seen:
#   Australia/Darwin: signed in
#   ACT: FATAL: invalid value for parameter "TimeZone": "ACT"
#   ACT with -c TimeZone=UTC: FATAL: invalid value for parameter "TimeZone": "ACT"
# Needs: root, maven, micromamba, a JDK. The script runs in its own network namespace.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
    -Dartifact=org.postgresql:postgresql:42.2.29 -DoutputDirectory="$work"
micromamba create -y -q -p "$work/server" -c conda-forge postgresql=18.4
cat > SignIn.java <<'JAVA'
import java.sql.*;

public class SignIn {
    public static void main(String[] parameters) {
        try (Connection connection = DriverManager.getConnection("jdbc:postgresql://127.0.0.1/postgres" + parameters[0], "postgres", "")) {
            System.out.println("signed in");
        } catch (SQLException error) {
            System.out.println(error.getMessage());
        }
    }
}
JAVA
javac SignIn.java
cat > inside.sh <<'SH'
ip link set lo up
chmod 755 .
as_nobody="setpriv --reuid nobody --regid nogroup --clear-groups"
install -d -o nobody data
$as_nobody server/bin/initdb -D data -U postgres -A trust --locale=C > log 2>&1
$as_nobody server/bin/postgres -D data -h 127.0.0.1 -k '' >> log 2>&1 &
until server/bin/pg_isready -q -h 127.0.0.1; do sleep 0.2; done
sign_in() { java -Duser.timezone="$1" -cp .:postgresql-42.2.29.jar SignIn "$2"; }
echo "Australia/Darwin: $(sign_in Australia/Darwin '')"
echo "ACT: $(sign_in ACT '')"
echo "ACT with -c TimeZone=UTC: $(sign_in ACT '?options=-c%20TimeZone=UTC')"
SH
unshare --net --pid --fork --kill-child --mount-proc bash inside.sh | tee seen
grep -qx 'Australia/Darwin: signed in' seen
[ "$(grep -c '^ACT.*: FATAL: invalid value for parameter "TimeZone": "ACT"$' seen)" = 2 ]
