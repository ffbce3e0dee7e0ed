# While it starts or stops, a receiver node acknowledges events but drops them (facts: event processing, lost events). These
# functions keep clients from sending events to it during that time.
#
# A firewall rule blocks the ports on which the server receives events. The commands "close" and "open" set and remove it. In case
# "open" never comes, the rule expires unless it is renewed. It is never saved, so a reboot removes it too.

rule_seconds=300 # model/operate/rollout/rulerenewal.cpp and the messages know this time.
rule_name=das_setup_${event_ports%%,*}
start_rule_name=${rule_name}_start # The rule of portguard.sh, which belongs to no run.

# Sets `firewall` to nft or iptables, whichever can block the event ports on this host. Fails and sets `firewall_problem` if
# neither works, or if the script does not run as root.
find_firewall() {
    PATH=$PATH:/usr/sbin:/sbin
    if [ "$user" != 0 ]; then
        firewall_problem="only root can close the event ports: enter the user who runs the servers, so that sudo is used" && return 1
    elif print_nft_rule | nft -c -f - >/dev/null 2>&1; then
        firewall=nft
    elif iptables -n -L INPUT >/dev/null 2>&1; then
        firewall=iptables
    else
        firewall_problem="the event ports cannot be closed, because neither nft nor iptables works on this host: install one" && return 1
    fi
}

require_firewall() {
    find_firewall || refuse "$firewall_problem"
}

has_rule() { # NAME
    if [ "$firewall" = nft ]; then nft list table ip "$1"; else iptables -S "$1"; fi >/dev/null 2>&1
}

# Prints the nftables script that closes the event ports. Its first two lines make it replace an earlier rule atomically.
print_nft_rule() {
    cat <<RULE
add table ip $rule_name
delete table ip $rule_name
table ip $rule_name {
    set ports { type inet_service; timeout ${rule_seconds}s; elements = { $event_ports }; }
    chain input { type filter hook input priority -10; tcp dport @ports reject with tcp reset; }
}
RULE
}

print_iptables_rule() {
    expiry=$(date -u -d "@$(($(date +%s) + rule_seconds))" +%Y-%m-%dT%H:%M:%S)
    say "-p tcp -m multiport --dports $event_ports -m time --datestop $expiry -j REJECT --reject-with tcp-reset"
}

# Adds or renews the firewall rule that blocks the ports on which the server receives events. Clients then fail over to another
# receiver, or queue their events.
write_rule() {
    if [ "$firewall" = nft ]; then
        print_nft_rule | nft -f -
        return
    fi
    {
        printf '%s\n' '*filter' ":$rule_name - [0:0]" "-A $rule_name $(print_iptables_rule)"
        iptables -S INPUT | grep -q -e "-j $rule_name\$" || say "-I INPUT -j $rule_name"
        say COMMIT
    } | TZ=UTC iptables-restore --noflush
}

remove_rule() {
    if [ "$firewall" = nft ]; then
        nft delete table ip "$rule_name"
    else
        printf '%s\n' '*filter' "-D INPUT -j $rule_name" "-F $rule_name" "-X $rule_name" COMMIT | iptables-restore --noflush
    fi
}

close_event_ports() {
    rule_errors=$(write_rule 2>&1) || refuse "the event ports could not be closed: $(say "$rule_errors" | sed -n 1p)"
}

open_event_ports() {
    ! has_rule "$rule_name" || remove_rule || { sleep 1 && ! has_rule "$rule_name"; } || remove_rule # Another program can hold the lock of iptables.
}

renew_rule() { # PROCESS
    trap '' HUP INT
    trap 'keeps_rule=' TERM
    keeps_rule=1 ticks=0
    while [ -n "$keeps_rule" ] && read -r process_state <"/proc/$1/stat"; do
        case ${process_state##*) } in
        Z*) break ;;
        esac
        ticks=$((ticks + 1))
        [ $((ticks % 15)) != 0 ] || write_rule
        sleep 1 &
        wait $! # Unlike sleep itself, this ends at a signal.
    done
}

# Keeps the rule from expiring until stop_renewing_rule is called or the calling process ends.
begin_renewing_rule() {
    read -r guarded_process _ </proc/self/stat # In a subshell, $$ is the ID of its parent.
    renew_rule "$guarded_process" </dev/null >/dev/null 2>&1 3<&- &
    rule_renewer=$!
}

stop_renewing_rule() {
    [ -z "${rule_renewer:-}" ] || { kill "$rule_renewer" && wait "$rule_renewer"; } 2>/dev/null || :
}

# Succeeds if the server is ready to store events, judging by the log lines in `log_matches`. The deployment of every event store
# must have ended, and the Thrift receiver must have started if its start is delayed (facts: event processing, start delay).
is_storing_events() {
    begun_count=$(say "$log_matches" | grep -c '^Deploying')
    ended_count=$(say "$log_matches" | grep -c -E '^(Deployed|Unable|Error)')
    [ "$begun_count" -ge "$store_count" ] && [ "$ended_count" -ge "$begun_count" ] &&
        { [ -z "$has_start_delay" ] || say "$log_matches" | grep -q '^Thrift'; }
}

# Waits until a started receiver node is ready to store events (facts: logs, lost events). The server deploys its event stores one
# by one after startup. Their total number is unknown, because applications can contain more. The function therefore also waits
# until the log has shown no event store deployment for 3 seconds.
wait_until_events_are_stored() {
    [ -n "$event_ports" ] && [ "$start_goal" != cluster ] || return 0
    store_count=$(count_artifacts 'eventsink/*.xml')
    has_start_delay=$(as_owner grep -s -E '^[[:space:]]*<config name="waitingTimeInMilliSeconds">[1-9]' "$home/$configuration/data-bridge/data-bridge-config.xml")
    [ -z "$has_start_delay" ] || print_new_log | grep -q -a 'Thrift port : ' || has_start_delay=
    [ "$store_count$(count_artifacts 'carbonapps/*.car')$has_start_delay" != 00 ] || return 0
    previous_matches='' last_progress=$(date +%s)
    while sleep 1; do
        log_matches=$(print_new_log | grep -a -E -o '(Deploying|Deployed successfully) analytics event store|Unable to deploy the event store|Error while deploying file|Thrift receiver started')
        now=$(date +%s)
        [ "$log_matches" = "$previous_matches" ] || previous_matches=$log_matches last_progress=$now
        if is_storing_events; then
            [ $((now - last_progress)) -lt 3 ] || return 0
        elif [ $((now - last_progress)) -gt $((timeout < 180 ? timeout : 180)) ] || [ -z "$(server_process)" ]; then
            print_error "the server has started, but its log does not show that it stores events: check its event stores, then deploy again"
            return 1
        fi
    done
}

# Waits until the other receiver accepts events, if this one is the standby. The standby only passes its events on, so they would be
# lost while the active receiver is still starting. The wait is limited, because another firewall may be what refuses this host.
wait_for_active_receiver() {
    [ -n "$other_receiver" ] || return 0
    deadline=$(($(date +%s) + 120))
    while print_new_log | grep -a -o 'Became CEP HA [A-Za-z]*' | tail -n 1 | grep -q Passive && [ "$(date +%s)" -lt "$deadline" ] &&
        [ "$(connect "${other_receiver%:*}" "${other_receiver##*:}")" = refused ]; do
        sleep 1
    done
}
