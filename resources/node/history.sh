# These functions write and read the record of a backup. DAS Setup interprets it.
#
# The file "deployment" of a backup has these lines:
#     own=DOMAIN ADDRESS HOME    the node that wrote it, which tells a copied folder from the original
#     id=DEPLOYMENT    the same on all nodes, and empty if an administrator ran "install"
#     run=RUN          the run that created the backup
#     by=USER@COMPUTER who has deployed
#     cluster=ID       the random ID of the cluster, which only a deployment over SSH knows
#     start=COMMAND    the command that starts the server with these files
#     roles=ROLES      the roles of the node, separated by spaces
#     server=PROCESS   the server that was running with the previous files, if any
#     restart=WHICH    yes or no: whether that server must restart to use these files; all: together with all others
#     from=FOLDER      the installation folder from which the node has moved here, if this is the backup of a move

# Sets `record_value` to the value of KEY in the deployment record of a backup, or to an empty string.
read_record() { # BACKUP KEY
    record_value=
    [ -f "$1/deployment" ] || return 0
    while IFS= read -r record_line; do
        [ "${record_line%%=*}" != "$2" ] || record_value=${record_line#*=}
    done <"$1/deployment"
}

print_record() {
    previous_server=${stopped_server:-$(server_instance)} # A restart stops the server before it installs the files.
    # A restart that was killed has left its server stopped, but an undo must still start it again.
    [ -n "$previous_server" ] || [ ! -f "$backups/job/server" ] || read -r previous_server <"$backups/job/server"
    author=${run_by:-${SUDO_USER:-$(id -un)}@$(uname -n)}
    printf '%s\n' "own=$identity" "id=$deployment" "run=$run_id" "start=$start_command" "server=$previous_server" "restart=$needs_restart" \
        "roles=$roles" "by=${author%%, *}" "cluster=${cluster_id:-}"
}

# Prints the command that starts the server with the currently installed files. The command is recorded in the newest backup that
# has not been restored. Without such a record, it is $start_command.
current_start_command() {
    find_backups
    read_record "$backup" start
    say "${record_value:-$start_command}"
}

# If DAS Setup runs this script, refuses to continue unless its run holds the node's lock. deployment.sh has that lock.
require_deployment_lock() {
    [ -z "$run_id" ] || call_as_owner verify_deployment_lock || exit
}
