# Secrets stay on the node: in a snapshot __kept_FILE_NUMBER__ stands for each, line for line. The names and notations are at least
# those of model/document/secretvalues.cpp.
# shellcheck disable=SC2016 # for awk
secrets_program='
function mark(value,    lines, count, i, out) {
    if (value == "wso2carbon" || (value == "admin" && ENVIRON["das_path"] ~ /user-mgt\.xml$/))
        return value # of every pack: `check` warns of them
    count = split(value, lines, "\n")
    for (i = 1; i <= count; i++) {
        if (match(lines[i], /[^ \t\r](.*[^ \t\r])?/)) {
            secret[++secrets] = substr(lines[i], RSTART, RLENGTH)
            lines[i] = substr(lines[i], 1, RSTART - 1) sign secrets "__" substr(lines[i], RSTART + RLENGTH)
        }
        out = out (i > 1 ? "\n" : "") lines[i]
    }
    return out
}

# Sets `skip` and `size` to where the secret is in `rest`, which follows `lead`.
function measure(kind, lead, rest,    end) {
    skip = size = 0
    if (kind == "text" && substr(rest, 1, 9) == "<![cdata[") {
        skip = 9
        size = index(rest, "]]>") - 10
    } else if (kind == "text") {
        size = index(rest, "<") - 1
        end = index(rest, "-->")
        if (end > 0 && end < size && substr(rest, size + 1, 2) != "</")
            size = end - 1 # a tag in a comment
    } else if (kind == "quoted" || (kind == "value" && lead substr(rest, 1, index(rest, ">")) ~ named)) {
        size = index(rest, substr(lead, length(lead))) - 1
        if (ENVIRON["das_path"] ~ /\.xml$/ && substr(rest, 1, size) ~ /</)
            size = 0 # a quotation mark in a comment
    } else if (kind == "comment" || kind == "remark") {
        end = match(rest, kind == "remark" ? "\n" : "-->|<|>")
        if (match(substr(rest, 1, end - 1), /password|passwd|passphrase|pwd/)) {
            skip = RSTART + RLENGTH - 1
            size = end - 1 - skip
        }
    } else if (kind == "line" && match(rest, /^[^\n]*/)) {
        size = RLENGTH
        if (substr(rest, 1, size) ~ /\.xml\/\//)
            size = 0 # where an alias of Secure Vault leads
        else if (substr(rest, 1, size) ~ /^\[.*\][ \t\r]*$/ && match(rest, /^[^\n]*\]/)) {
            skip = 1 # the brackets tell that it is not encrypted yet
            size = RLENGTH - 2
        }
    } else if (kind ~ /^\^/ && match(rest, kind)) {
        size = RLENGTH - (kind ~ /@$/)
    }
}

function hide(start, kind,    lower, out, lead) {
    lower = tolower(text)
    while (match(lower, start)) {
        lead = substr(lower, RSTART, RLENGTH)
        out = out substr(text, 1, RSTART + RLENGTH - 1)
        text = substr(text, RSTART + RLENGTH)
        lower = substr(lower, RSTART + RLENGTH)
        measure(kind, lead, lower)
        if (size > 0) {
            out = out substr(text, 1, skip) mark(substr(text, skip + 1, size))
            text = substr(text, skip + size + 1)
            lower = substr(lower, skip + size + 1)
        }
    }
    text = out text
}

function hidden(whole,    end, word, gap, quote, rest) {
    text = "\n" whole "\n"
    secrets = 0
    end = "(password|passwd|passphrase|pass|pwd|secret|token|credentials?|(secret|access|api|license|associationserver)[._-]?key)"
    word = "[a-z0-9_:.-]*" end
    gap = "[ \t\r\n]*"
    quote = "[\"\047]"
    named = "(name|key|id)" gap "=" gap quote "[^\"\047<>]*" end quote
    rest = "([^<>]*[^/<>])?>"
    if (ENVIRON["das_path"] ~ /\.xml$/) {
        hide("<(!--)?" word "([ \t\r\n]" rest "|>)", "text")
        hide(named rest, "text")
        hide(end gap "</name>" gap "<value>", "text")
        hide("<[^<>]*[ \t\r\n]value" gap "=" gap quote, "value")
        hide(end gap "=" gap quote, "quoted")
        hide("<!--", "comment")
    } else if (ENVIRON["das_path"] ~ /cipher-text\.properties$/) {
        hide("\n[ \t#!]*[a-z0-9_.-]+[ \t]*[=:][ \t]*", "line")
    } else {
        hide("-d" word "=" quote, "quoted")
        hide("\n[ \t#!]*(export[ \t]+)?([a-z_][a-z0-9_.-]*)?" end "([ \t]*[=:][ \t]*|[ \t]+)", "line")
        hide("\n[ \t]*#+[ \t]", "remark")
    }
    hide("-d" word "=", "^[^ \t\r\n\"\047<>]+")
    hide("[?&;:]" word "=[{]", "^[^}<>\r\n]+")
    hide("[?&;:]" word "=", "^[^ \t\r\n\"\047<>&;{]+")
    hide("://[^ \t\r\n/:@\"\047<>]*:", "^[^ \t\r\n/\"\047<>]+@")
    hide("jdbc:oracle:[a-z]+:[^ \t\r\n/@\"\047<>]+/", "^[^ \t\r\n<>@]+@")
    return substr(text, 2, length(text) - 2)
}

# The later ones may hold earlier ones.
function filled(whole, values, count,    place, at, out) {
    for (; count > 0; count--) {
        place = sign count "__"
        for (out = ""; (at = index(whole, place)) > 0; whole = substr(whole, at + length(place)))
            out = out substr(whole, 1, at - 1) values[count]
        whole = out whole
    }
    return whole
}

BEGIN { part = 1 }
$0 == "\001" { part++; begun = 0; next }
{ input[part] = input[part] (begun++ ? "\n" : "") $0 }
END {
    sign = "__kept_" tag "_"
    result = hidden(input[1])
    if (mode == "again") {
        for (i = 1; i <= secrets; i++)
            own[i] = secret[i]
        if (hidden(input[2]) != result)
            exit 1
        for (i = 1; i <= secrets; i++)
            if (index(secret[i], sign))
                secret[i] = own[i]
    }
    if (mode != "hide")
        result = filled(mode == "again" ? result : input[2], secret, secrets)
    if (mode != "hide" && result ~ /__kept_[0-9]+_[0-9]+__/)
        exit 1
    printf "%s", result
}'

# with_secrets hide PATH: prints that file of the home without its secrets.
# with_secrets fill PATH FILE: prints FILE, which was made from that, with them.
# with_secrets again PATH FILE: the same where the home has FILE already, but for secrets; else it fails.
with_secrets() {
    tag=$(printf '%s' "$2" | cksum)
    {
        as_owner cat -- "$home/$2" && printf '\n\001\n'
        [ $# = 2 ] || { cat -- "$3" && echo; }
    } | das_path=$2 awk -v mode="$1" -v tag="${tag%% *}" "$secrets_program"
}
