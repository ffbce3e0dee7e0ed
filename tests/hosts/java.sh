#!/srv/real/dash
# shellcheck shell=dash
# Replaces Java and the server on a host of lab.py. It opens the ports and writes the log lines of a working server, and then sleeps.
# Each running server has a file in /srv/members with the path of its log, so that the others can report joining and leaving there.
export PATH=/srv/real:/usr/sbin
for word; do
    case $word in
    -version) echo 'openjdk version "1.8.0_402"' >&2 && exit ;;
    -Dcarbon.home=*) home=${word#*=} ;;
    esac
done
read -r host </proc/sys/kernel/hostname
log=$home/repository/logs/wso2carbon.log

# write_log LOGGER TEXT [FILE]: appends a line to this server's log, or to FILE.
write_log() { printf 'TID: [-1234] [] [%s,000]  INFO {%s} -  %s\n' "$(date '+%F %T')" "org.wso2.carbon.$1" "$2" >>"${3:-$log}"; }

# cluster_parameter NAME: prints the value of a clustering parameter in axis2.xml.
cluster_parameter() { sed -n "s/.*name=\"$1\">\([^<]*\)<.*/\1/p" "$home/repository/conf/axis2/axis2.xml" | tail -n 1; }

# notify_members joined|left: appends "Member joined" or "Member left" with this server's address to every running server's
# log.
notify_members() {
    for member in /srv/members/*; do
        [ -f "$member" ] && read -r member_log <"$member" &&
            write_log core.clustering.hazelcast.wka.WKABasedMembershipScheme "Member $1 [x]: /$address" "$member_log"
    done
}

address=$(cluster_parameter localMemberHost):$(cluster_parameter localMemberPort)
offset=$(sed -n 's/^ *<Offset>\([0-9]*\)<.*/\1/p' "$home/repository/conf/carbon.xml")

# A shell cannot listen on a port. Python opens the ports, and then replaces itself with this script, which inherits them.
[ -n "${HAS_OPEN_PORTS:-}" ] || exec env HAS_OPEN_PORTS=1 python3 -c '
import os, socket, sys
host, cluster_port = sys.argv[1].split(":")
ports = [int(cluster_port)] + [port + int(sys.argv[2]) for port in (9443, 7611, 7711, 9611, 9711)]
listeners = [socket.create_server((host, port), backlog=1000) for port in ports]
for listener in listeners:
    listener.set_inheritable(True)
os.execv(sys.argv[3], sys.argv[3:])' "$address" "${offset:-0}" "$0" "$@"

mkdir -p "${log%/*}"
# The real server pads its process ID with zero bytes.
{ echo $$ && head -c 100 /dev/zero; } | head -c 100 >"$home/wso2carbon.pid"
write_log core.internal.CarbonCoreActivator 'Starting WSO2 Carbon...'
notify_members joined
echo "/srv/hosts/$host$log" >"/srv/members/$host"
trap 'rm -f "/srv/members/$host"; notify_members left; write_log core.init.CarbonServerManager "Halting JVM"; kill $!; exit 0' TERM
write_log core.clustering.hazelcast.HazelcastClusteringAgent 'Cluster initialization completed'
write_log analytics.dataservice.core.AnalyticsDataServiceImpl 'Current Node Data Purging: Yes'
# lab.py makes the first two hosts receivers and analyzers.
case $host in
n1) ha_role=Active ;;
n2) ha_role=Passive ;;
*) ha_role= ;;
esac
if [ -n "$ha_role" ]; then
    write_log event.processor.manager.core.internal.HAManager "Became CEP HA $ha_role Member"
    write_log analytics.spark.core.internal.SparkAnalyticsExecutor 'Started Spark CLIENT in the cluster pointing to MASTERS spark://localhost:7077'
fi
write_log core.internal.StartupFinalizerServiceComponent 'WSO2 Carbon started in 1 sec'
while :; do
    sleep 86400 3<&- 4<&- 5<&- 6<&- 7<&- 8<&- 9<&- & # The ports must close when the server is killed.
    wait $!
done
