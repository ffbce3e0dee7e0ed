#!/srv/real/dash
# shellcheck shell=dash
# Replaces Java and the server on a host of lab.py. It writes the log lines that a deployment waits for, and then sleeps.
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

write_log() { printf 'TID: [-1234] [] [%s,000]  INFO {org.example} -  %s {org.example}\n' "$(date '+%F %T')" "$1" >>"$log"; }

# cluster_parameter NAME: prints the value of a clustering parameter in axis2.xml.
cluster_parameter() { sed -n "s/.*name=\"$1\">\([^<]*\)<.*/\1/p" "$home/repository/conf/axis2/axis2.xml" | tail -n 1; }

# notify_members joined|left: appends "Member joined" or "Member left" with this server's address to every running server's
# log.
notify_members() {
    for member in /srv/members/*; do
        [ -f "$member" ] && read -r member_log <"$member" && echo "INFO Member $1 [x]: /$address" >>"$member_log"
    done
}

mkdir -p "${log%/*}"
# The real server pads its process ID with zero bytes.
{ echo $$ && head -c 100 /dev/zero; } | head -c 100 >"$home/wso2carbon.pid"
write_log 'Starting WSO2 Carbon...'
address=$(cluster_parameter localMemberHost):$(cluster_parameter localMemberPort)
notify_members joined
echo "/srv/hosts/$host$log" >"/srv/members/$host"
trap 'rm -f "/srv/members/$host"; notify_members left; write_log "Halting JVM"; kill $!; exit 0' TERM
write_log 'Cluster initialization completed'
write_log 'WSO2 Carbon started in 1 sec'
while :; do
    sleep 86400 &
    wait $!
done
