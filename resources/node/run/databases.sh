# Finds the databases that a server has used, and that the plan replaces. DAS Setup copies no data, so this needs a confirmation.
#
# `planned_databases` has a line "PURPOSE USER URL" for each database of the plan, with tabs between the fields. HBase has the URL
# hbase://HOST:PORT,HOST:PORT/ZNODE.

# Reads the server's configuration files, and follows their references to the datasource of each purpose. Prints "PURPOSE OLD NEW",
# with tabs, if the planned database has another name, or shares no server with the current one. OLD and NEW have no URL parameters.
# shellcheck disable=SC2016 # The quoted text is an awk program.
database_comparison='
function attribute(name) {
    return match($1, name " *= *[\"\047][^\"\047]*") ? after(substr($1, RSTART, RLENGTH), "[\"\047]") : ""
}
function after(text, pattern) { return match(text, pattern) ? substr(text, RSTART + RLENGTH) : "" }
function until(text, pattern) { sub(pattern ".*", "", text); return text }
function parameter(url, name) { return match(tolower(url), "[?&;(] *" name " *= *") ? until(substr(url, RSTART + RLENGTH), "[&;) ]") : "" }
function default_port(url) { return url ~ /^jdbc:postgresql/ ? 5432 : url ~ /sqlserver:/ ? 1433 : url ~ /^jdbc:oracle/ ? 1521 : 3306 }

# Sets `servers` to ",HOST:PORT,HOST:PORT," and `database` to the name, and returns both as a text for the user.
function identify(url, user,    rest, count, hosts, i) {
    servers = ","
    if (url ~ /^jdbc:h2:/) return database = "h2:" until(after(url, "^jdbc:h2:(file:)?"), ";")
    for (rest = tolower(url); rest ~ /\( *host *=/; rest = after(rest, "[(] *host *="))
        servers = servers parameter(rest, "host") ":" parameter(after(rest, "[(] *host *="), "port") ","
    rest = until(after(url, url ~ /^jdbc:oracle/ ? ".*@/*" : "//([^/?;]*@)?"), "[?;]")
    count = servers == "," ? split(tolower(until(rest, "/")), hosts, ",") : 0
    for (i = 1; i <= count; i++)
        servers = servers (match(hosts[i], /^[^:]*:[0-9]+/) ? substr(hosts[i], 1, RLENGTH) : hosts[i] ":" default_port(url)) ","
    if (parameter(url, "servername") != "") servers = "," tolower(parameter(url, "servername")) ":" default_port(url) ","
    database = after(rest, "/") parameter(url, "database(name)?")
    if (url ~ /^jdbc:oracle/) database = toupper(after(rest, ":[0-9]+[:/]") parameter(url, "(sid|service_name)") "." user)
    if (parameter(url, "instancename") != "") database = toupper(parameter(url, "instancename")) "." database
    if (url !~ /^jdbc:(mysql|mariadb):/ && parameter(url, "currentschema") !~ /^(public)?$/) database = database "." parameter(url, "currentschema")
    return substr(servers, 2, length(servers) - 2) "/" database
}
function url_of(source,    quorum, port, znode) {
    if (!((source, "hbase.zookeeper.quorum") in value)) return value[source, "url"]
    quorum = value[source, "hbase.zookeeper.quorum"]
    port = value[source, "hbase.zookeeper.property.clientPort"]
    znode = value[source, "zookeeper.znode.parent"]
    port = ":" (port == "" ? 2181 : port)
    gsub(/ *, */, port ",", quorum)
    return "hbase://" quorum port (znode == "" ? "/hbase" : znode)
}
function registry_at(path) { return by_jndi[jndi_of_config[path in instance_of_mount ? config_of_instance[instance_of_mount[path]] : own_config]] }
function compare(purpose, user, url,    source, old, old_database, count, old_servers, new, i) {
    source = source_of[purpose]
    if (url_of(source) == "" || url_of(source) ~ /^\$/) return
    old = identify(url_of(source), value[source, "username"])
    old_database = database
    count = split(servers, old_servers, ",")
    new = identify(url, user)
    for (i = 2; i < count; i++)
        if (database == old_database && index(servers, "," old_servers[i] ",")) return
    if (old != new) print purpose "\t" old "\t" new
}

BEGIN { RS = "<"; FS = ">" }
/^!--/ { is_comment = 1 }
is_comment { is_comment = !/-->/; next }
{
    if (/^!\[CDATA\[/) text = until(substr($0, 9), "]]>"); else { previous = tag; tag = until($1, "[ \t\r\n]"); text = $2 }
    gsub(/^[ \t\r\n]+|[ \t\r\n]+$/, "", text)
    gsub(/&amp;/, "\\&", text)
}
tag == "datasource" { source = ++source_count }
tag == "/datasource" { source = "" }
source && tag == "name" { if (previous == "jndiConfig") by_jndi[text] = source; else if (previous == "property") property = text; else by_name[text] = source }
source && tag ~ /^(url|username|value)$/ { value[source, tag == "value" ? property : tag] = text }
tag == "currentDBConfig" { own_config = text }
tag == "dbConfig" { if (text == "") config = attribute("name"); else instance_config = text }
tag == "dataSource" { jndi_of_config[config] = text }
tag == "id" { instance = text }
tag == "/remoteInstance" { config_of_instance[instance] = instance_config }
tag == "mount" { mount = attribute("path") }
tag == "instanceId" { instance_of_mount[mount] = text }
tag == "Property" && attribute("name") == "dataSource" && !users { users = text }
tag ~ /^analytics-(record-store|file-system)$/ { store = attribute("name") }
tag == "property" && attribute("name") == "datasource" { name_of_store[store] = text }
END {
    source_of["local"] = registry_at("")
    source_of["registry"] = registry_at("/_system/governance")
    source_of["configRegistry"] = registry_at("/_system/config")
    source_of["users"] = by_jndi[users]
    source_of["eventStore"] = by_name[name_of_store["EVENT_STORE"]]
    source_of["processedData"] = by_name[name_of_store["PROCESSED_DATA_STORE"]]
    source_of["metrics"] = by_jndi["jdbc/WSO2MetricsDB"]
    source_of["statistics"] = by_jndi["jdbc/WSO2AM_STATS_DB"]
    source_of["geolocation"] = by_jndi["jdbc/GEO_LOCATION_DATA"]
    line_count = split(ENVIRON["PLANNED"], lines, "\n")
    for (n = 1; n <= line_count; n++)
        if (split(lines[n], fields, "\t") == 3) compare(fields[1], fields[2], fields[3])
}'

# Prints "PURPOSE OLD NEW BYTES", with tabs, for each database that a server which has run would leave. BYTES is the size of an
# embedded database, and is missing for any other.
print_replaced_databases() (
    has_run "$home" && cd -- "$home/$configuration" || exit 0
    cat datasources/*-datasources.xml registry.xml user-mgt.xml analytics/analytics-config.xml 2>/dev/null |
        PLANNED=$planned_databases awk "$database_comparison" | while IFS='	' read -r purpose old_database new_database; do
        byte_count=$(cd -- "$server_home" && stat -L -c %s -- "${old_database#h2:}.h2.db" 2>/dev/null)
        # After an undo, the files name embedded databases that the server may never have created.
        [ -n "$byte_count" ] || [ ! -d "$state_folder" ] || [ "${old_database#h2:repository/}" = "${old_database#h2:./}" ] || continue
        printf '%s\t%s\t%s\t%s\n' "$purpose" "${old_database#h2:}${byte_count:+.h2.db}" "$new_database" "$byte_count"
    done
)
