# A bundle is created without asking the node. These functions let a node that was deployed before keep its administrator's password
# and its key, unless the bundle was created to replace them.
#
# `kept_values` has a line "SECRET PATH NAMES" for each file that contains such a secret. SECRET is "password" or "key". NAMES is a
# regular expression for the XML elements and attributes that contain it, or - for a file that is kept as a whole.

# The input of this program is the node's file, the text "<\001<" and the bundle's file. It prints the bundle's file with the node's
# values. Both files come from the same original, so the values occur in the same order. The program fails if their number differs.
# shellcheck disable=SC2016 # The quoted text is an awk program.
keeping_program='
function exchange(text) {
    if (is_in_bundle) return values[++used_count]
    values[++value_count] = text
    return text
}
function process(rest,    result, start, size) {
    if (rest ~ "^(" names ")>")
        return exchange(rest)
    while (match(rest, "[ \t\r\n](" names ")=\"[^\"]*\"")) {
        start = RSTART + 1
        size = RLENGTH - 1
        result = result substr(rest, 1, start - 1) exchange(substr(rest, start, size))
        rest = substr(rest, start + size)
    }
    return result rest
}
BEGIN { RS = "<" }
$0 == "\001" { is_in_bundle = 1; next }
/^!--/ { is_comment = 1 }
{
    text = is_comment ? $0 : process($0)
    is_comment = is_comment && !/-->/
    if (is_in_bundle) printf "%s%s", (printed_count++ ? "<" : ""), text
}
END { exit used_count != value_count }'

was_deployed() { # FILE-NAME
    find_backups
    for name in $applied_backups; do
        ! grep -q "/$1\$" "$backups/$name/list" || return 0
    done
    return 1
}

# Sets `kept_secrets` to those secrets of `kept_values` of which the node has its own.
find_kept_secrets() {
    [ -z "$is_missing" ] || return 0
    if ask_owner was_deployed user-mgt.xml && [ "$(print_setting user-mgt.xml Password AdminUser)" != admin ]; then
        kept_secrets=password
    fi
    ! ask_owner was_deployed wso2carbon.jks || kept_secrets="$kept_secrets key"
}

# Succeeds if the file PATH contains a secret that the node keeps. Sets `kept_secret` and `kept_names` to the fields of its line.
has_kept_secret() { # PATH
    while read -r kept_secret kept_path kept_names; do
        case "$kept_path $kept_secrets" in
        "$1 "*"$kept_secret"*) return 0 ;;
        esac
    done <<VALUES
$kept_values
VALUES
    return 1
}

# Tells the administrator once that the node keeps `kept_secret`. For the key, note_kept_key does that at the end of the command.
note_kept_secret() {
    case ${noted_secrets:-} in
    *"$kept_secret"*) return 0 ;;
    esac
    noted_secrets="${noted_secrets:-} $kept_secret"
    if [ "$kept_secret" = key ]; then
        has_kept_key=1
    else
        note "$node keeps its administrator's password. To replace it, create the bundle with the new one in DAS_SETUP_ADMIN_PASSWORD."
    fi
}

# Provides `scratch_file`, in which a file is completed with the node's own values. It lasts until finish_buffer.
open_scratch_file() {
    scratch_file=$(mktemp) || refuse_temporary_folder
    exec 7<"$scratch_file"
    rm -f -- "$scratch_file"
    scratch_file=/proc/self/fd/7
}

# If the bundle's file PATH contains a secret that the node keeps, lets `bundle_file` and `hash` describe a copy with the node's
# values. Fails if the node keeps the whole file.
keep_own_secret() { # PATH
    has_kept_secret "$1" && as_owner test -f "$home/$1" || return 0
    bundle_hash=$hash
    if [ "$kept_names" = - ]; then
        [ "$(as_owner cat -- "$home/$1" | hash_of_input)" = "$bundle_hash" ] || note_kept_secret
        return 1
    fi
    content=$({ as_owner cat -- "$home/$1" && printf '<\001<' && cat -- "$bundle_file"; } | awk -v names="$kept_names" "$keeping_program" && echo .) ||
        refuse "$home/$1 was edited, so its passwords cannot be kept. Nothing was changed in $home"
    bundle_file=$scratch_file
    printf '%s' "${content%.}" >"$bundle_file" || refuse_temporary_folder
    find_hash "$bundle_file"
    [ "$hash" = "$bundle_hash" ] || note_kept_secret
}

# Prints the XML file FILE without the values of `kept_names`, and without white space.
print_without_kept_values() { # FILE
    tr -s ' \t\r\n' '    ' <"$1" | sed -E "s/ ($kept_names)=\"[^\"]*\"//g; s/<($kept_names)>[^<]*//g" | tr -d ' '
}

# Fails if the node keeps a secret in the file PATH, which is not in the bundle and would otherwise get its original content back.
# Rejects the installation if such a file has any other setting, because that would stay although the plan no longer has it.
verify_kept_file() { # PATH
    has_kept_secret "$1" || return 0
    find_original "$1"
    [ "$kept_names" = - ] || [ ! -f "$original" ] || [ "$(print_without_kept_values "$home/$1")" = "$(print_without_kept_values "$original")" ] ||
        reject_installation "$home/$1 has a setting that the plan lacks, beside the node's $kept_secret: create the bundle with the cluster's keystore and passwords"
    return 1
}

# Says that the node keeps its key although the bundle has none, so that nobody expects the key of the product pack.
note_key_without_replacement() {
    case $kept_secrets:$changed_files in
    *key:*/wso2carbon.jks*) ;;
    *key:*) kept_secret=key && note_kept_secret ;;
    esac
}

# This is the last line of a command, because the others could make a renewal of the certificate look successful.
note_kept_key() {
    [ -z "${has_kept_key:-}" ] ||
        note "$node keeps its key and its old certificate. To install a renewed certificate or another key, create the bundle with --accept key-change."
}
