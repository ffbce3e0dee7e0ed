# The awk programs that find the values in each kind of configuration file, for secrets.sh.

# shellcheck disable=SC2016
masking_xml_program='
# Outputs an XML start tag, given without its "<", and masks its secret attribute values. `place` is the path of the element in
# the document. Sets `tag_key` to the value of the attribute "name" or "key".
function emit_tag(tag, place,    start, name, value, count) {
    tag_key = ""
    while (match(tag, /"[^"]*"|\047[^\047]*\047/)) {
        name = start = substr(tag, 1, RSTART)
        value = substr(tag, RSTART + 1, RLENGTH - 2)
        tag = substr(tag, RSTART + RLENGTH)
        sub(/[ \t\r\n]*=[ \t\r\n]*.$/, "", name)
        sub(/^.*[ \t\r\n]/, "", name)
        if (name == "name" || name == "key")
            tag_key = tag_key value
        count = secret_count
        if (name == "name" || name ~ /:secretAlias$/ || ("xml " place "/@" name) in rules)
            value = mask_allowed(value)
        else
            value = mask_value(value)
        if (secret_count > count && ("password " place "/@" name) in rules)
            is_password[secret_count] = 1
        emit(start value substr(start, length(start)))
    }
    emit(tag)
}

# Outputs a piece of text inside an XML element. The text is masked unless the element is listed as not secret. If an element has
# several pieces of text, for example around a comment, all but the first are always masked.
function emit_text(text,    place, count) {
    if (text !~ /[^ \t\r\n]/)
        return emit(text)
    place = places[depth]
    count = secret_count
    if (has_text[depth]++)
        emit(mask(text))
    else if (place ~ /\/validationQuery$/)
        emit(keep_if(tolower(text) ~ /^(\/[*] ping [*]\/ *)?(select|values) (1|version[(][)])( from [a-z0-9_.]+)?;?$/, text))
    else if (("xml " place) in rules || ("xml " place "[" keys[depth] "]") in rules)
        emit(mask_allowed(text))
    else
        emit(mask_value(text))
    if (secret_count > count && ("password " place) in rules)
        is_password[secret_count] = 1
    # A deployment also writes the masked parts of these URLs.
    while (place ~ /\/(configuration\/url|SvnUrl)$/ && count < secret_count)
        is_password[++count] = 1
}

# Emits an XML comment. The whole text is masked, unless it is one commented-out element that a deployment may uncomment. The tags of
# such an element stay readable.
function emit_comment(text,    size, name, rest) {
    size = match(text, /^[ \t\r\n]*<?/) ? RLENGTH : 0
    rest = substr(text, size + 1)
    name = match(rest, "^" xml_name) ? substr(rest, 1, RLENGTH) : ""
    if (!(("commented " name) in rules) || !match(rest, xml_tag "(/?>|/$)") ||
        substr(rest, RLENGTH + 1) !~ ("^([^<]*</" name "[ \t]*>?)?[ \t\r\n]*$"))
        return emit(mask(text))
    emit(substr(text, 1, size))
    size = RLENGTH
    emit_tag(substr(rest, 1, size), "")
    rest = substr(rest, size + 1)
    size = index(rest "<", "<")
    emit(mask_value(substr(rest, 1, size - 1)) substr(rest, size))
}

# Returns the name of a Hadoop <property> element by looking ahead for its <name> child, which may come after <value>. `at` is the
# index of the element in `parts`, the XML text split at each "<".
function property_name(at,    last, name, in_comment) {
    for (last = at++ + 30; at <= last && at <= part_count; at++) {
        if (in_comment || parts[at] ~ /^!--/)
            in_comment = !index(parts[at], "-->")
        else if (parts[at] ~ /^\/?property/)
            break
        else if (parts[at] ~ /^name>/)
            name = name substr(parts[at], 6)
    }
    gsub(/[ \t\r\n]/, "", name)
    return name
}

function line_breaks_of(text) {
    gsub(/[^\n]+/, "", text)
    return text
}

# Outputs an XML comment, CDATA section or processing instruction. `at` is the index of its start in `parts`, the XML text split
# at each "<". Returns the index of its end.
function emit_section(at, opening, closing,    last, text, size) {
    parts[at] = substr(parts[at], length(opening) + 1)
    for (last = at; last < part_count && !index(parts[last], closing);)
        last++
    text = join(parts, at, last, "<")
    size = index(text closing, closing) - 1
    emit(opening)
    if (opening == "!--" && mode == "compare") # Comments are not compared, and are most of the text.
        emit(line_breaks_of(substr(text, 1, size)))
    else if (opening == "!--")
        emit_comment(substr(text, 1, size))
    else if (opening == "?")
        emit(keep_if(substr(text, 1, size) ~ xml_declaration, substr(text, 1, size)))
    else
        emit_text(substr(text, 1, size))
    emit(substr(text, size + 1, length(closing)))
    emit_text(substr(text, size + 1 + length(closing)))
    return last
}

function emit_element(at, size,    tag, name) {
    tag = substr(parts[at], 1, size)
    match(tag, xml_name)
    name = substr(tag, 1, RLENGTH)
    emit_tag(tag, places[depth] "/" name)
    if (tag !~ /\/>$/) {
        depth++
        places[depth] = depth > 20 ? "?" : places[depth - 1] "/" name
        keys[depth] = name == "value" ? keys[depth - 1] : name == "property" && tag_key == "" ? property_name(at) : tag_key
        has_text[depth] = 0
    }
    emit_text(substr(parts[at], size + 1))
}

function emit_xml(text,    at, part, size) {
    part_count = split(text, parts, "<")
    depth = 0
    size = substr(text, 1, 3) == "\357\273\277" ? 3 : 0 # These bytes are the UTF-8 byte order mark.
    emit(substr(text, 1, size) mask(substr(parts[1], size + 1)))
    for (at = 2; at <= part_count; at++) {
        part = parts[at]
        emit("<")
        if (part ~ /^!--/) {
            at = emit_section(at, "!--", "-->")
        } else if (part ~ /^!\[CDATA\[/) {
            at = emit_section(at, "![CDATA[", "]]>")
        } else if (part ~ /^[?]/) {
            at = emit_section(at, "?", "?>")
        } else if (part ~ /^!DOCTYPE[ \t]/) {
            at = emit_section(at, "!DOCTYPE", ">")
        } else if (match(part, xml_end_tag)) {
            size = RLENGTH
            if (depth > 0)
                depth--
            emit(substr(part, 1, size) mask(substr(part, size + 1)))
        } else if (match(part, xml_start_tag)) {
            emit_element(at, RLENGTH)
        } else {
            emit(mask(part))
        }
    }
}

BEGIN {
    xml_name = "[A-Za-z_][A-Za-z0-9_.:-]*"
    xml_tag = "^" xml_name "([ \t\r\n]+" xml_name "[ \t\r\n]*=[ \t\r\n]*(\"[^\"]*\"|\047[^\047]*\047))*[ \t\r\n]*"
    xml_start_tag = xml_tag "/?>"
    xml_end_tag = "^/" xml_name "[ \t\r\n]*>"
    xml_declaration = "^xml([ \t\r\n]+(version|encoding|standalone) *= *[\"\047][A-Za-z0-9._-]+[\"\047])+[ \t\r\n]*$"
}
'

# shellcheck disable=SC2016
masking_json_program='
# Outputs a JSON string in quotes, and masks it if it may be secret. `following` is the JSON text after the string. If that text
# starts with a colon, the string is a key.
function emit_json_string(text, following) {
    if (following ~ /^[ \t\r\n]*:/) {
        keys[depth] = text
        text = keep_if(text ~ /^[A-Za-z][A-Za-z0-9_]*$/, text)
    } else {
        text = ("json " places[depth] "/" keys[depth]) in rules ? mask_allowed(text) : mask_value(text)
    }
    emit("\"" text "\"")
}

function emit_json(text,    size, token) {
    depth = 0
    for (; text != ""; text = substr(text, size + 1)) {
        if (match(text, /^"([^"\\]|\\.)*"/)) {
            size = RLENGTH
            emit_json_string(substr(text, 2, size - 2), substr(text, size + 1, 80))
        } else if (match(text, /^[ \t\r\n:,]+/)) {
            size = RLENGTH
            emit(substr(text, 1, size))
        } else if (index("{[]}", token = substr(text, 1, size = 1))) {
            emit(token)
            if (index("{[", token)) {
                places[depth + 1] = depth == 0 ? "" : depth > 20 ? "?" : places[depth] "/" keys[depth]
                keys[++depth] = ""
            } else if (depth > 0) {
                depth--
            }
        } else {
            # An unquoted JSON value must be a number, a boolean or null. Otherwise the file is malformed, and all remaining text is
            # masked.
            size = match(text, /^(-?[0-9][0-9.eE+-]*|true|false|null|__kept_[0-9]+_[0-9]+__)/) ? RLENGTH : length(text)
            token = substr(text, 1, size)
            emit(keep_if(("json " places[depth] "/" keys[depth]) in rules && token ~ /^[0-9]+$/, token))
        }
    }
}
'

# shellcheck disable=SC2016
masking_lines_program='
# Masks an unknown key of a properties file. Such a key may be a known key and its value with the "=" missing. If it begins with a
# known key, that prefix therefore stays readable, so that DAS Setup can report the mistake.
function mask_key(key,    size) {
    for (size = length(key) < 80 ? length(key) : 80; size > 0; size--)
        if (("key " substr(key, 1, size)) in rules && substr(key, size + 1, 1) != ".")
            return substr(key, 1, size) mask(substr(key, size + 1))
    return mask(key)
}

# Masks a value of cipher-text.properties. Square brackets are kept, because they show that the password is not encrypted yet.
function mask_cipher_text(value,    size) {
    if (match(value, /^\[.*\]/)) {
        size = RLENGTH
        value = "[" mask_value(substr(value, 2, size - 2)) substr(value, size, 1) mask(substr(value, size + 1))
    } else if ((size = index(value, "[")) > 0) {
        value = mask(substr(value, 1, size - 1)) "[" mask(substr(value, size + 1))
    } else {
        value = mask(value)
    }
    return value
}

function mask_property(line,    start, key, separator, is_vault) {
    match(line, /^[ \t]*([#!]+[ \t]*)?/)
    start = substr(line, 1, RLENGTH)
    line = substr(line, RLENGTH + 1)
    key = match(line, /^([^ \t=:\\]|\\.)+/) ? substr(line, 1, RLENGTH) : ""
    line = substr(line, length(key) + 1)
    separator = match(line, /^[ \t]*[=:]?[ \t]*/) ? substr(line, 1, RLENGTH) : ""
    line = substr(line, length(separator) + 1)
    is_vault = path ~ /cipher-text\.properties$/
    if (start ~ /[#!]/) {
        if (("key " key) in rules || (is_vault && separator ~ /=/ && key ~ /^[A-Za-z0-9_.-]+\.[A-Za-z]*Password$/))
            return start key separator mask_words(line, 0)
        return start mask(key separator line)
    }
    if (!is_vault) {
        start = start mask_key(key) separator
        # A list of Java options is masked word by word, so that the option which a deployment writes stays readable.
        if (("key " key) in rules && key ~ /JavaOptions$/)
            return start mask_words(line, 1)
        return start (("key " key) in rules ? mask_allowed(line) : mask_value(line))
    }
    start = start keep_if(line != "" || separator ~ /=/, key) separator
    return start (key ~ /AdminUser\.Password$/ && line == "[admin]" ? line : mask_cipher_text(line))
}

# Masks one word of the server start script, which is an argument of the java command or a variable assignment. Harmless words,
# such as heap sizes, stay readable.
function mask_shell_word(word,    name, size) {
    if (word ~ /^["\047]?(export|-Xm[sx][0-9]+[kKmMgG]?|[$][{]?[A-Za-z_]+[}]?|-D(dis|en)able[A-Za-z]+(=["\047]?(true|false))?)["\047]?$/ ||
        word ~ /^["\047]?org\.wso2\.carbon\.bootstrap\.Bootstrap["\047]?$/)
        return word
    size = index(word, "=")
    name = substr(word, 1, size - 1)
    if (name ~ /^["\047]/ && ("shell " substr(name, 2)) in rules)
        return keep_if(substr(word, size + 1) ~ shell_value, word)
    if (size > 0 && (("shell " name) in rules || name ~ /^-D(dis|en)able[A-Za-z]+$/))
        return name "=" keep_if(("shell " name) in rules && substr(word, size + 1) ~ shell_value, substr(word, size + 1))
    size = word ~ /^-Xm[sx]/ ? 4 : 0
    return substr(word, 1, size) mask(substr(word, size + 1))
}

function mask_words(line, is_command,    result, size) {
    while (match(line, /[^ \t]/)) {
        result = result substr(line, 1, RSTART - 1)
        line = substr(line, RSTART)
        if (line ~ /^#/)
            return result "#" mask(substr(line, 2))
        match(line, /^([^ \t"\047\\]|\\.?|"([^"\\]|\\.)*("|$)|\047[^\047]*(\047|$))+/)
        size = RLENGTH > 0 ? RLENGTH : length(line)
        result = result (is_command ? mask_shell_word(substr(line, 1, size)) : mask(substr(line, 1, size)))
        line = substr(line, size + 1)
    }
    return result line
}

# Masks an assignment such as JVM_MEM_OPTS="-Xms256m -Xmx1024m". Only the variable name and the heap sizes stay readable.
function mask_heap_assignment(line,    result, start, size) {
    result = substr(line, 1, index(line, "="))
    line = substr(line, length(result) + 1)
    while (match(line, /-Xm[sx]([0-9]+[kKmMgG]?["\047]?([ \t;]|$))?/) && substr(line, 1, RSTART) !~ /#/) {
        start = RSTART
        size = RLENGTH
        result = result mask(substr(line, 1, start - 1)) substr(line, start, size)
        line = substr(line, start + size)
    }
    return result mask(line)
}

function mask_shell(line, is_java_command,    name) {
    if (match(line, /^[ \t]*#/))
        return substr(line, 1, RLENGTH) mask(substr(line, RLENGTH + 1))
    name = line
    sub(/^export /, "", name)
    sub(/=.*/, "", name)
    if (is_java_command || ("shell " name) in rules)
        return mask_words(line, 1)
    return line ~ /^[ \t]*(export +)?[A-Za-z_][A-Za-z0-9_]*=[^#]*-Xm[sx]/ ? mask_heap_assignment(line) : mask(line)
}

function mask_line(line, is_continuation, is_java_command) {
    if (path ~ /\.sh$/)
        return mask_shell(line, is_java_command)
    if (path ~ /\.(properties|conf)$/)
        return is_continuation ? mask(line) : mask_property(line)
    if (path ~ /version\.txt$/)
        return keep_if(line ~ /^(\357\273\277)?(WSO2|[$][{])[A-Za-z0-9 ${}._-]*$/, line)
    return keep_if(("id " path) in rules && line ~ /^[A-Za-z0-9_.-]+[ \t]*$/ && output_count == 0, line)
}

# Emits a file line by line with its secrets masked. Line endings, and backslashes that continue a line, are kept.
function emit_lines(text,    lines, endings, is_java_command, count, i, first) {
    count = split(text, lines, "\n")
    for (i = first = 1; i <= count; i++) {
        endings[i] = sub(/\r$/, "", lines[i]) ? "\r" : ""
        if (match(lines[i], /\\+$/) && RLENGTH % 2 && (lines[i] !~ /^[ \t]*[#!]/ || (first < i && path !~ /\.sh$/))) {
            lines[i] = substr(lines[i], 1, length(lines[i]) - 1)
            endings[i] = "\\" endings[i]
        }
        if (index(lines[i], "org.wso2.carbon.bootstrap.Bootstrap"))
            for (; first <= i; first++)
                is_java_command[first] = 1
        if (endings[i] !~ /\\/)
            first = i + 1
    }
    for (i = 1; i <= count; i++)
        emit(mask_line(lines[i], endings[i - 1] ~ /\\/, i in is_java_command) endings[i] (i < count ? "\n" : ""))
}

BEGIN { shell_value = "^[\"\047]?[A-Za-z0-9_./${}+-]*[\"\047]?[A-Za-z0-9_./-]*$" }
'
