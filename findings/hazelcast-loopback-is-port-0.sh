#!/usr/bin/env bash
# A member of Hazelcast 3.5.4 whose public address is 127.0.0.1 announces port 0, although it listens on the configured
# port. With any other address it announces the correct port. The logs then show [127.0.0.1]:0, which wrongly suggests
# that the configured port was in use.
# Seen:
#   public address 127.0.0.1: listens on 4000, announces 127.0.0.1:0
#   public address 127.0.0.2: listens on 4000, announces 127.0.0.2:4000
# Needs: maven, a JDK. The script runs in its own network namespace.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
    -Dartifact=com.hazelcast:hazelcast:3.5.4 -DoutputDirectory="$work"
cat > Member.java <<'JAVA'
import com.hazelcast.config.Config;
import com.hazelcast.core.*;

public class Member {
    public static void main(String[] address) throws Exception {
        Config config = new Config();
        config.setProperty("hazelcast.logging.type", "none");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig().setPort(4000).setPortAutoIncrement(false).setPublicAddress(address[0]);
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        new java.net.Socket("127.0.0.1", 4000).close();
        java.net.InetSocketAddress announced = member.getCluster().getLocalMember().getSocketAddress();
        System.out.println("public address " + address[0] + ": listens on 4000, announces "
                + announced.getAddress().getHostAddress() + ":" + announced.getPort());
        Runtime.getRuntime().halt(0);
    }
}
JAVA
javac -cp hazelcast-3.5.4.jar Member.java
# shellcheck disable=SC2016 # The inner shell expands the variable.
unshare --map-root-user --net sh -c 'ip link set lo up
    for address in 127.0.0.1 127.0.0.2; do java -cp .:hazelcast-3.5.4.jar Member $address 2> /dev/null; done' | tee seen
grep -q 'public address 127.0.0.1: listens on 4000, announces 127.0.0.1:0$' seen
grep -q 'public address 127.0.0.2: listens on 4000, announces 127.0.0.2:4000$' seen
