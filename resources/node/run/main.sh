# Runs the command of a script for a folder on this computer.

if [ -z "${is_library:-}" ]; then
    read_command_line read_flag read_value "$@"
    case $command in
    install | undo | inspect | lock | unlock | prune) "run_$command" ;;
    *) refuse "\"$command\" is not a command" ;;
    esac
fi
