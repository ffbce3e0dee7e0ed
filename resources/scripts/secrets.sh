# Secrets stay on the node: in a snapshot __kept_FILE_NUMBER__ stands for each, line for line. The names and notations are at least
# those of model/document/secretvalues.cpp.
# shellcheck disable=SC2016 # for awk
secrets_program='
function mark(value,    lines, count, i, out) {
    if (value == "wso2carbon" || (value == "admin" && ENVIRON["das_path"] ~ /user-mgt\.xml$/))
        return value # of every pack: `check` warns of them
    if (value == "password" && has_aliases)
        return value # it stands in for one in Secure Vault
    if (value ~ /^[$][{](env:|sys:)?[A-Za-z0-9_.-]+[}]$/)
        return value # the product fills it in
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

# The text of an element, behind the comments at its beginning.
function measure_text(rest,    end) {
    while (match(rest, /^[ \t\r\n]*<!--/) && (end = index(rest, "-->")) > 0) {
        skip += end + 2
        rest = substr(rest, end + 3)
    }
    if (match(rest, /^[ \t\r\n]*<!\[cdata\[/)) {
        skip += RLENGTH
        size = index(rest, "]]>") - 1 - RLENGTH
        return
    }
    size = index(rest, "<") - 1
    end = index(rest, "-->")
    if (end > 0 && end < size && substr(rest, size + 1, 2) != "</")
        size = end - 1 # a tag in a comment
}

# The value of NAME=, which ends at a separator like the one before the name.
function measure_option(lead, rest,    ends, entity, end) {
    ends = lead ~ /^[?&]/ ? "&" : lead ~ /^[(,]/ ? "),&" : is_xml ? ";&" : " \t\047\\\\"
    entity = lead ~ /^[?&]/ ? "lt|gt|quot|apos" : "lt|gt|quot|apos|amp"
    end = index(rest, ">")
    if (!is_xml || (end > 0 && end < index(rest "<", "<")))
        ends = ends "\047" (is_xml ? ">" : "") # in a tag or a comment
    if (match(rest, /^[{][^}<>\r\n]+/) || match(rest, "^([^\r\n\"<" ends "]|&(" entity ");)+"))
        size = RLENGTH
    while (size > 0 && substr(rest, size, 3) ~ /^-->|^->/)
        size--
}

# Sets `skip` and `size` to where the secret is in `rest`, which follows `lead`.
function measure(kind, lead, rest,    end) {
    skip = size = 0
    if (kind == "text") {
        measure_text(rest)
    } else if (kind == "option") {
        measure_option(lead, rest)
    } else if (kind == "quoted" || (kind == "value" && lead substr(rest, 1, index(rest, ">")) ~ named)) {
        size = index(rest, substr(lead, length(lead))) - 1 - (lead ~ /\\.$/)
        if (is_xml && substr(rest, 1, size) ~ /</)
            size = 0 # a quotation mark in a comment
    } else if (kind == "echo") {
        if (match(rest, /^[^\n]*password-(tmp|persist)/) && match(substr(rest, 1, RLENGTH), /.*[>|]/))
            size = RLENGTH - 1 # that of the keystore, for Secure Vault
    } else if (kind == "client") {
        end = index(text, "\n") - 1
        if (match(substr(text, 1, end), /[ \t]-p[^ \t\r]/)) # in its own case: -P is the port
            size = end - (skip = RSTART + 2)
    } else if (kind == "comment" || kind == "remark") {
        end = match(rest, kind == "remark" ? "\n" : "-->|<|>")
        if (match(substr(rest, 1, end - 1), /password|passwd|passphrase|pwd/)) {
            skip = RSTART + RLENGTH - 1
            size = end - 1 - skip
        }
    } else if (kind == "line" && match(rest, (ENVIRON["das_path"] ~ /\.sh$/ ? "^" : continued) "[^\n]*")) {
        size = RLENGTH
        if (substr(rest, 1, size) ~ /^\[.*\][ \t\r]*$/ && match(rest, /^[^\n]*\]/)) {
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
    has_aliases = index(whole, ":secretAlias")
    if (ENVIRON["das_path"] ~ /cipher-text\.properties$/)
        hide("\n[^\n=:[]*([=:]|[ \t])[ \t]*", "line")
    if (ENVIRON["das_path"] ~ /cipher-(text|tool)\.properties$/) # the second has aliases only
        return substr(text, 2, length(text) - 2)
    end = "(password[0-9]?|passwd|passphrase|pass|pwd|_pw|secret|token|credentials?|authorization|account[.]key[a-z0-9.]*|" \
        "(secret|access|api|license|associationserver)[._-]?key)"
    word = "[a-z0-9_:.-]*" end
    gap = "[ \t\r\n]*"
    quote = "[\"\047]"
    named = "(name|key|id)" gap "=" gap quote "[^\"\047<>]*" end quote
    rest = "([^<>]*[^/<>])?>"
    is_xml = ENVIRON["das_path"] ~ /\.xml$/
    if (is_xml) {
        hide("<(!--)?" word "([ \t\r\n]" rest "|>)", "text")
        hide(named rest, "text")
        hide(end gap "</name>" gap "<value>", "text")
        hide("<[^<>]*[ \t\r\n]value" gap "=" gap quote, "value")
        hide(end gap "=" gap quote, "quoted")
        hide("<!--", "comment")
    } else {
        hide(end "=\\\\?" quote, "quoted")
        hide("[$][{]" word ":?[=-]", "^[^}\n]+")
        hide("[ \t]--?[a-z]*pass(word)?[ \t]+", "^[^ \t\r\n]+")
        hide("mysql(admin|dump)?", "client")
        hide("[ \t](-u|--user)[ \t=]*[^ \t\r\n:$]+:", "^[^\r\n]+")
        hide("(echo|printf)[ \t]", "echo")
        hide("\n[ \t#!]*(export[ \t]+)?([a-z_][a-z0-9_.-]*)?" end "([ \t]*[=:][ \t]*|[ \t]+)", "line")
        hide("\n[ \t]*#+[ \t]", "remark")
    }
    hide("-d" word "=", "^([^ \t\r\n\"\047<>\\\\]|\\\\[^ \t\r\n\"\047<>])+")
    hide("(&amp;|[?&;:,(> \t\n])" word "=", "option")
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

BEGIN {
    part = 1
    continued = "^(([^\n\\\\]|\\\\[^\r\n])*\\\\\r?\n)*" # lines of properties that go on
}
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
