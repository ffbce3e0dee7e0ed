// Fuzzes the readers of pasted text: tables, URLs, addresses and Hadoop's site files.
#include "base/plan/senturls.h"
#include "fuzz.h"
#include "setup/input/hadoopsettings.h"
#include "setup/input/hostrows.h"
#include "setup/input/noderows.h"

#include <algorithm>

using namespace das;
using namespace Qt::StringLiterals;

namespace {

void checkTable(const Table &table)
{
    fuzz::require(std::ranges::count(table.rows, table.columnCount(), &QStringList::size) ==
                      table.rows.size(),
                  u"all rows have the same length"_s);
    fuzz::require(readNodeRows(table).value_or(NodeRows()).nodes.size() <= table.rows.size(),
                  u"a row has at most one node"_s);
    fuzz::require(cellsOfOnlyColumn(table).value_or(QStringList()).size() <= table.rows.size(),
                  u"a row has at most one cell of a column"_s);
    for (const HostEntry &host : readHostRows(table).value_or(HostRows()).hosts)
        fuzz::require(resemblesAddress(host.address), u"each host has an address"_s);
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QString text = QString::fromUtf8(fuzz::bytesOf(data, size));
    if (const Result<Table> table = readTable(text))
        checkTable(*table);
    if (const std::optional<HostAndPort> host = readHostAndPort(text))
        fuzz::require(host->port > 0 && host->port <= 65535, u"a port is in its range"_s);
    fuzz::require(withoutUnfinishedPassword(text).size() <= text.size(), u"nothing is added"_s);
    for (const UrlWithCredentials &url : findRepositoryUrls(text))
        fuzz::require(url.url.size() <= kMaxPlanTextLength, u"a URL fits into a plan"_s);
    for (const UrlWithCredentials &url : findJdbcUrlsInHost(text, defaultDatabaseType())) {
        DatabaseConnection connection;
        fuzz::require(useJdbcUrl(connection, url) || connection == DatabaseConnection(),
                      u"a refused URL changes nothing"_s);
    }
    if (const Result<HadoopConfiguration> configuration = HadoopConfiguration::fromText(text)) {
        const Result<HadoopSettings> settings = readHadoopSettings(*configuration, {});
        fuzz::require(!settings || settings->hasQuorum || settings->hasFileSystem,
                      u"accepted files state something"_s);
    }
    return 0;
}
