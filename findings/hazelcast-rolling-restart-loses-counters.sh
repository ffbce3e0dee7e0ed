#!/usr/bin/env bash
# Hazelcast 3.5.4: a member that gets SIGTERM ends without handing over its data, and a member that has just joined
# does not have its copies yet. So a rolling restart of two members loses counters, although one of them runs at all
# times and each counter has a backup. They read 0 afterwards, without an error. Carbon counts its task servers in one.
# Seen (how many depends on the machine):
#   stopped right after the other joined: lost some
#   stopped once the cluster is safe: lost none
# Needs: maven, a JDK; runs in a network namespace of its own.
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
    public static void main(String[] kind) throws Exception {
        Config config = new Config();
        config.setProperty("hazelcast.logging.type", "none");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember("127.0.0.1");
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        if (kind[0].equals("older")) {
            IntStream.range(0, 1000).forEach(i -> member.getAtomicLong("count" + i).set(2));
            System.out.println("ready");
            return;
        }
        if (kind[0].equals("patient")) {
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
    echo "stopped right after the other joined: $(restart hasty)"
    echo "stopped once the cluster is safe: $(restart patient)"
} | tee seen
grep -q 'right after the other joined: lost some$' seen
grep -q 'once the cluster is safe: lost none$' seen
