# The command "standby", which a deployment runs on one receiver while the other one restarts.

print_role_in_pair() {
    search_log 'Became CEP HA [A-Za-z]+ Member' | sed -n '$s/.*Became CEP HA \([A-Za-z]*\) Member.*/\1/p'
}

# Implements the command "standby", which runs on the passive receiver while the active one restarts. A passive receiver discards
# events, so the firewall makes its clients wait until it has become active. The ports reopen after at most 22 seconds, because
# clients time out after 30.
run_standby() {
    require_firewall
    [ -z "$is_check_only" ] || return 0
    find_home
    require_deployment_lock
    [ "$(call_as_owner print_role_in_pair)" = Passive ] || return 0
    mark_log_end
    close_event_ports drop
    deadline=$(($(date +%s) + 22))
    until print_new_log | grep -q -a 'Became CEP HA Active Member' || [ "$(date +%s)" -ge "$deadline" ]; do
        pause
    done
    open_event_ports
}
