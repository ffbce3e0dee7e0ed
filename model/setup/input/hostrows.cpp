#include "setup/input/hostrows.h"

#include "base/support/text.h"
#include "setup/rules/ruletools.h"

#include <algorithm>

namespace das {

namespace {

/// Gives each name in `words` the address before it, as a hosts file does. If the line begins with
/// a name, each name gets the address after it.
QList<HostEntry> hostsInWords(QStringList words)
{
    words.removeAll(QString());
    const bool areNamesFirst = !resemblesAddress(words.value(0));
    if (areNamesFirst)
        std::ranges::reverse(words);
    QList<HostEntry> hosts;
    QString address;
    for (const QString &word : std::as_const(words)) {
        if (resemblesAddress(word))
            address = word;
        else if (!address.isEmpty() && isHostName(word))
            hosts.append({.name = word, .address = address});
    }
    if (areNamesFirst)
        std::ranges::reverse(hosts);
    return hosts;
}

/// Returns the host of a row, and the short or full form of its name from other columns. These
/// columns are added to `takenColumns`.
QList<HostEntry> hostsInCells(const QStringList &cells, const TableColumns &table,
                              QList<qsizetype> &takenColumns)
{
    const QString name = cells.value(table.name);
    const QString address = cells.value(table.address);
    if (!isHostName(name) || !resemblesAddress(address))
        return {};
    QList<HostEntry> hosts{{.name = name, .address = address}};
    for (qsizetype i = 0; i < cells.size(); ++i) {
        if (HostName(cells[i]) != name && isHostName(cells[i]) &&
            HostName(cells[i].section(u'.', 0, 0)) == name.section(u'.', 0, 0)) {
            hosts.append({.name = cells[i], .address = address});
            takenColumns.append(i);
        }
    }
    return hosts;
}

} // namespace

Result<HostRows> readHostRows(const Table &table)
{
    const Result<TableColumns> columns =
        table.hasWords ? TableColumns{.heading = {}, .rows = table.rows}
                       : findColumns(table, [](const QString &) { return false; });
    if (!columns)
        return std::unexpected(columns.error());
    HostRows result;
    QList<qsizetype> takenColumns{columns->name, columns->address};
    qsizetype otherRowCount = 0;
    for (const QStringList &cells : columns->rows) {
        QList<HostEntry> hosts =
            table.hasWords ? hostsInWords(cells) : hostsInCells(cells, *columns, takenColumns);
        hosts.removeIf([](const HostEntry &host) { return isAddressOfAnyComputer(host.address); });
        result.hosts += hosts;
        if (hosts.isEmpty() && cells.count(QString()) < cells.size())
            ++otherRowCount;
    }
    if (result.hosts.isEmpty())
        return fail(Text::tr("The text has no row with the name and the IP address of a host."));
    result.notes = {describeOtherRows(otherRowCount),
                    table.hasWords ? QString() : columns->describeOtherColumns(takenColumns)};
    result.notes.removeAll(QString());
    return result;
}

} // namespace das
