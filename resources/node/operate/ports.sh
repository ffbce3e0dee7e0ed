# The commands "close", "renew" and "open", with which a run keeps the publishers away from a receiver. guard/events.sh has the firewall rule.

run_close() {
    require_firewall
    [ -z "$is_check_only" ] || return 0
    find_home
    require_deployment_lock
    close_event_ports
    report closed_at "$(print_log_size)"
}

# Replaces the rule in one transaction, which fails if there is none. It therefore cannot undo an "open" that runs at the same time.
run_renew() {
    require_firewall
    if [ "$firewall" = nft ]; then
        print_nft_rule | sed '/^add table/d' | nft -f -
    else
        printf '%s\n' '*filter' "-R $rule_name 1 $(print_iptables_rule)" COMMIT | TZ=UTC iptables-restore --noflush
    fi || refuse "the firewall rule $rule_name is missing, or cannot be changed"
}

# Prints the last line about this receiver's role in its pair, or about the state that it has copied as the standby.
print_last_ha_line() {
    search_log 'Became CEP HA [A-Za-z]+ Member|CEP HA State successfully synced' | tail -n 1
}

is_standby() {
    call_as_owner print_last_ha_line | grep -q -a -E 'Passive Member|successfully synced'
}

# Waits until the servers of --partners have left the cluster, and with "--until active" until this receiver has taken over
# (facts: event processing, rolling restart). Fails if that takes too long, for example because their stop was refused.
wait_for_takeover() {
    is_number "$closed_at" || return 1
    log_offset=$closed_at deadline=$(($(date +%s) + timeout / 5))
    # shellcheck disable=SC2086 # The list must be split into addresses.
    set -- $partners
    until [ "$(print_new_log | grep -a -c 'Member left ')" -ge $# ] && { [ "$start_goal" != active ] || ! is_standby; }; do
        [ "$(date +%s)" -le "$deadline" ] || return 1
        pause
    done
}

# Reports whether a receiver that has just taken over had copied the state of the execution plans.
report_copied_state() {
    search_log 'Became CEP HA Passive Member|CEP HA State successfully synced' | tail -n 1 | grep -q -a synced || report copied_state no
}

run_open() {
    require_firewall
    if [ -n "$partners" ]; then
        find_home
        wait_for_takeover || return 0
        [ "$start_goal" != active ] || ! print_new_log | grep -q -a 'Became CEP HA Active Member' || call_as_owner report_copied_state
    fi
    open_event_ports || { print_error "the firewall rule $rule_name could not be removed" && exit 3; }
    wait_for_port_guard
    report opened yes
}
