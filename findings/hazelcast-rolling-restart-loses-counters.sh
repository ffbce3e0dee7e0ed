#!/usr/bin/env bash
# A member of Hazelcast 3.5.4 that receives SIGTERM exits without handing over its data, and a member that has just joined
# has no backups yet. A rolling restart of two members therefore loses counters, although one member always runs and each
# counter is configured with a backup. A lost counter reads 0, without an error. WSO2 Carbon counts its task servers in
# such a counter.
# Seen (the number of lost counters depends on the computer):
#   stopped right after the other joined: lost some
#   stopped once the cluster is safe: lost none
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
import java.util.stream.IntStream;

public class Member {
    public static void main(String[] mode) throws Exception {
        Config config = new Config();
        config.setProperty("hazelcast.logging.type", "none");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember("127.0.0.1");
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        if (mode[0].equals("older")) {
            IntStream.range(0, 1000).forEach(i -> member.getAtomicLong("count" + i).set(2));
            System.out.println("ready");
            return;
        }
        if (mode[0].equals("wait-until-safe")) {
            do
                Thread.sleep(5000);
            while (!member.getPartitionService().isClusterSafe());
        }
        System.out.println("ready");
        while (member.getCluster().getMembers().size() > 1)
            Thread.sleep(100);
        boolean lost = IntStream.range(0, 1000).anyMatch(i -> member.getAtomicLong("count" + i).get() == 0);
        System.out.println(lost ? "lost some" : "lost none");
        Runtime.getRuntime().halt(0);
    }
}
JAVA
javac -cp hazelcast-3.5.4.jar Member.java
cat > restart.sh <<'SH'
ip link set lo up
start() {
    java -cp .:hazelcast-3.5.4.jar Member "$1" > "$1" 2> /dev/null &
    until grep -qs ready "$1"; do sleep 0.1; done
}
start older
older=$!
start "$1"
kill "$older"
wait
tail -n 1 "$1"
rm older
SH
restart() { timeout 300 unshare --map-root-user --net sh restart.sh "$1"; }
{
    echo "stopped right after the other joined: $(restart do-not-wait)"
    echo "stopped once the cluster is safe: $(restart wait-until-safe)"
} | tee seen
grep -q 'right after the other joined: lost some$' seen
grep -q 'once the cluster is safe: lost none$' seen
