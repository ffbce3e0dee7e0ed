#!/bin/sh
# Checks a host, installs the files of one node, and starts and stops its server. To see the commands, run: sh node.sh --help
#
# DAS Setup has written the settings below. The code is in the files that `parts` names, one for each job. Start with main.sh.
# shellcheck disable=SC2016,SC2030,SC2031,SC2034
set -u
LC_ALL=C
export LC_ALL

# @SETTINGS@

# The code is read into the variable `das_script`, because root passes it on to a shell of the server's user, who may be unable to
# read these files. That shell has the variable already, and so has the one that DAS Setup starts.
if [ -z "${das_script:-}" ]; then
    script_folder=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P) || exit 2
    for part in $parts; do
        # shellcheck disable=SC3067 # Every current shell has -O.
        if [ ! -f "$script_folder/$part" ]; then
            echo "node.sh: $script_folder/$part is missing: unzip all files of the folder das-setup" >&2 && exit 2
        elif [ -O "$0" ] && [ ! -O "$script_folder/$part" ]; then
            echo "node.sh: $script_folder/$part belongs to another user than node.sh: unzip the bundle into a new folder" >&2 && exit 2
        fi
    done
    # shellcheck disable=SC2086 # The list must be split into names.
    das_script=$(cat -- "$0" && cd -- "$script_folder" && cat -- $parts) || exit 2
    eval "$das_script"
    exit
fi
