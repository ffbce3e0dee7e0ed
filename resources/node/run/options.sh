# Parses the command line. README.md describes the commands and their options.

# The names of the variables that are exported when this script runs one of its functions in a new shell, for example as another
# user. Most of them are options.
shared_variables='is_check_only is_forced removes_folder acquires_lock is_finished shows_members reports_message_keys wanted_owner
undo_target input_size pack run_id run_by replaced_run seen_record deployment copied_index_id operation records home record
backups state_folder server_home owner account become is_missing accepted_risks'

read_flag() { # OPTION
    case $1 in
    --check) is_check_only=1 ;;
    --force) is_forced=1 ;;
    --remove-folder) removes_folder=1 ;;
    --acquire) acquires_lock=1 ;;
    --finished) is_finished=1 ;;
    --members) shows_members=1 ;;
    --message-keys) reports_message_keys=1 ;;
    *) return 1 ;;
    esac
}

read_value() { # OPTION VALUE
    case $1 in
    --owner) wanted_owner=$2 ;;
    --to) undo_target=$2 ;;
    --files) input_size=$2 ;;
    --pack) pack=$2 ;;
    --run) run_id=$2 ;;
    --by) run_by=$2 ;;
    --take-over) replaced_run=$2 ;;
    --seen-record) seen_record=$2 ;;
    --deployment) deployment=$2 ;;
    --clone) copied_index_id=$2 ;;
    --operation) operation=$2 ;;
    --accept) accepted_risks="$accepted_risks $2" ;;
    --record) records=$records$2$newline ;;
    *) return 1 ;;
    esac
}

# Sets `command`, `folder_argument` and the variables of the options. The two functions work like read_flag and read_value.
read_command_line() { # READ-FLAG READ-VALUE COMMAND ARGUMENT...
    for variable in $shared_variables; do
        eval "$variable="
    done
    flag_reader=$1 value_reader=$2 command=$3 folder_argument=''
    shift 3
    while [ $# -gt 0 ]; do
        case $1 in
        --*) "$flag_reader" "$1" || { [ $# -ge 2 ] && "$value_reader" "$1" "$2" && shift; } || refuse "$1 is not an option, or its value is missing" ;;
        *) folder_argument=$1 ;;
        esac
        shift
    done
    [ -n "$folder_argument" ] || refuse "the node has no installation folder"
}
