#include "setup/input/table.h"

#include "base/document/sourcetext.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>

#include <csv.h>

#include <algorithm>

namespace das {

namespace {

using Rows = QList<QStringList>;

bool isEmptyRow(const QStringList &row)
{
    return std::ranges::all_of(row, &QString::isEmpty);
}

bool hasAddressCell(const QStringList &row)
{
    return std::ranges::any_of(row, resemblesAddress);
}

/// Returns the lines of `text` without comments, invisible characters, unusual spaces and netmasks.
QStringList tidyLines(QString text)
{
    static const QRegularExpression invisibleCharacters(uR"(\p{Cf})"_s);
    static const QRegularExpression spaces(uR"(\p{Zs})"_s);
    static const QRegularExpression lineBreak(uR"(\R)"_s);
    // A heading can begin with the cell "#".
    static const QRegularExpression comment(uR"(\A *#(?![\t,;]\D*\z))"_s);
    // "192.0.2.21/24" is the address of a host, but "192.0.2.0/24" is a network.
    static const QRegularExpression prefixLength(uR"(\.\d+\.\d+\.[1-9]\d*\K/\d\d?\b)"_s);
    QStringList lines = text.remove(invisibleCharacters)
                            .remove(prefixLength)
                            .replace(spaces, u" "_s)
                            .split(lineBreak);
    lines.removeIf([](const QString &line) { return line.contains(comment); });
    return lines;
}

Rows splitAtDelimiter(const QStringList &lines, char delimiter)
{
    const QByteArray bytes = lines.join(u'\n').toUtf8();
    Rows rows{{}};
    const auto addCell = [](void *text, std::size_t size, void *data) {
        static_cast<Rows *>(data)->last().append(
            QString::fromUtf8(static_cast<const char *>(text), qsizetype(size)).trimmed());
    };
    const auto endRow = [](int /*lineEnd*/, void *data) {
        static_cast<Rows *>(data)->emplaceBack();
    };
    csv_parser parser{};
    csv_init(&parser, CSV_REPALL_NL);
    csv_set_delim(&parser, static_cast<unsigned char>(delimiter));
    csv_set_space_func(&parser, [](unsigned char c) -> int { return c == ' ' ? 1 : 0; });
    csv_parse(&parser, bytes.constData(), std::size_t(bytes.size()), addCell, endRow, &rows);
    csv_fini(&parser, addCell, endRow, &rows);
    csv_free(&parser);
    return rows;
}

/// Splits the lines that have an address into words. Any other line stays one cell.
Rows splitIntoWords(const QStringList &lines)
{
    static const QRegularExpression separators(uR"([\s,;|"]+)"_s);
    Rows rows;
    for (const QString &line : lines) {
        const QStringList words = line.section(u'#', 0, 0).split(separators, Qt::SkipEmptyParts);
        rows.append(hasAddressCell(words) ? words : QStringList{line.trimmed()});
    }
    return rows;
}

/// Returns true if every address begins a line, as in a hosts file. A spreadsheet that begins with
/// the addresses has the same number of tabs in each row.
bool isHostsFile(const QStringList &lines, const Rows &words)
{
    static const QRegularExpression entry(uR"(\A\s*[\d.]+[ \t]+[^,;|\s])"_s);
    QList<qsizetype> tabCounts;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (!hasAddressCell(words[i]))
            continue;
        if (!lines[i].contains(entry))
            return false;
        tabCounts.append(lines[i].count(u'\t'));
    }
    return !tabCounts.isEmpty() &&
           (tabCounts.first() < 2 || tabCounts.count(tabCounts.first()) < tabCounts.size());
}

/// Returns the rows for the delimiter that divides most of them. If the text has addresses, only
/// the rows count in which one of these becomes a cell.
std::optional<Rows> splitAtBestDelimiter(const QStringList &lines, bool hasAddresses)
{
    std::optional<Rows> best;
    // Without addresses, a delimiter in a few lines is rather a part of their text.
    qsizetype bestCount = hasAddresses ? 0 : (lines.size() - lines.count(QString()) - 1) / 2;
    for (const char delimiter : {'\t', ';', ',', '|'}) {
        Rows rows = splitAtDelimiter(lines, delimiter);
        const qsizetype count = std::ranges::count_if(rows, [hasAddresses](const QStringList &row) {
            return row.size() > 1 && (!hasAddresses || hasAddressCell(row));
        });
        if (count > bestCount) {
            bestCount = count;
            best = std::move(rows);
        }
    }
    return best;
}

bool isNameHeading(const QString &cell)
{
    static const QRegularExpression pattern(
        uR"((*UCP)(?i)\A(?:(?:host|node|server|machine|computer|instance|vm|dns)s?[ _-]?(?:name|id)?s?|)"
        uR"(names?|fqdn|rechner|knoten|nombre|nodo|nome|servidor|主机名?|名称|节点):?\z)"_s);
    return cell.contains(pattern);
}

/// Returns true for a heading such as "IP", but not for "Gateway IP".
bool isPlainAddressHeading(const QString &cell)
{
    static const QRegularExpression pattern(
        uR"((*UCP)(?i)\A(?:ip(?:v4|s)?[ _-]?)?(?:addr|address(?:es)?|adresse|dirección|endereço|地址)?)"
        uR"((?: ip)?:?\z)"_s);
    return !cell.isEmpty() && cell.contains(pattern);
}

bool isAddressHeading(const QString &cell)
{
    static const QRegularExpression pattern(
        uR"((?i)\A\D*(?<![a-z])(?:ip(?:v4)?|address)(?![a-z])\D*\z)"_s);
    constexpr qsizetype kMaxHeadingLength = 100;
    return isPlainAddressHeading(cell) ||
           (cell.size() <= kMaxHeadingLength && cell.contains(pattern) && !cell.contains(u'.'));
}

bool isHeadingCell(const QString &cell)
{
    return isNameHeading(cell) || isAddressHeading(cell);
}

/// Returns the index of the heading, or -1. A title has only one cell.
qsizetype findHeadingRow(const Rows &rows)
{
    for (qsizetype i = 0; i < rows.size() && !hasAddressCell(rows[i]); ++i) {
        if (rows[i].size() - rows[i].count(QString()) > 1 &&
            std::ranges::any_of(rows[i], isHeadingCell))
            return i;
    }
    return -1;
}

bool isNameOfHost(const QString &cell)
{
    return isHostName(cell) && cell.front().isLetter();
}

/// Returns the columns for which `matches` returns true.
QList<qsizetype> columnsWhere(const TableColumns &table, const auto &matches)
{
    QList<qsizetype> columns;
    for (qsizetype column = 0; column < table.rows.value(0).size(); ++column) {
        if (matches(column))
            columns.append(column);
    }
    return columns;
}

Result<qsizetype> findAddressColumn(const TableColumns &table, bool hasWords)
{
    const QList<qsizetype> candidates = columnsWhere(table, [&table](qsizetype column) {
        return std::ranges::any_of(
            table.rows, [column](const QStringList &row) { return resemblesAddress(row[column]); });
    });
    if (candidates.size() == 1 || (hasWords && candidates.startsWith(0)))
        return candidates.first();
    for (const auto isHeading : {isPlainAddressHeading, isAddressHeading}) {
        const QList<qsizetype> named = columnsWhere(table, [&](qsizetype column) {
            return isHeading(table.heading.value(column)) &&
                   (candidates.isEmpty() || candidates.contains(column));
        });
        if (named.size() == 1)
            return named.first();
    }
    if (candidates.isEmpty())
        return -1;
    return fail(Text::tr("The table has several columns of addresses. Copy only the one at which "
                         "the nodes reach each other, or give it the heading \"Address\"."));
}

qsizetype findNameColumn(const TableColumns &table, bool (*isOtherKind)(const QString &))
{
    const QList<qsizetype> named = columnsWhere(table, [&table](qsizetype column) {
        return column != table.address && isNameHeading(table.heading.value(column));
    });
    const QList<qsizetype> candidates = columnsWhere(table, [&](qsizetype column) {
        QStringList cells;
        for (const QStringList &row : table.rows)
            cells.append(row[column]);
        cells.removeAll(QString());
        return column != table.address && table.isMostly(column, isNameOfHost) &&
               !table.isMostly(column, isOtherKind) && cells.removeDuplicates() * 2 < cells.size();
    });
    if (const auto both = std::ranges::find_first_of(named, candidates); both != named.end())
        return *both;
    // Unlike a place or a remark, the name of a host usually has a number or a domain.
    const QList<qsizetype> likely = columnsWhere(table, [&](qsizetype column) {
        static const QRegularExpression numberOrDomain(uR"([\d.])"_s);
        return candidates.contains(column) && table.isMostly(column, [](const QString &cell) {
            return cell.contains(numberOrDomain);
        });
    });
    return (named + likely + candidates).value(0, -1);
}

} // namespace

Result<Table> readTable(const QString &text)
{
    if (text.size() > kMaxTableCharacters)
        return fail(Text::tr("The text has more than %L1 characters.").arg(kMaxTableCharacters));
    QStringList lines = tidyLines(text);
    // A spreadsheet can end in many rows of empty cells.
    static const QRegularExpression value(uR"([^\s,;|])"_s);
    while (!lines.isEmpty() && !lines.last().contains(value))
        lines.removeLast();
    if (lines.size() > kMaxTableRows)
        return fail(Text::tr("The table has more than %L1 rows.").arg(kMaxTableRows));
    Table table{.rows = splitIntoWords(lines), .hasWords = true};
    if (!isHostsFile(lines, table.rows)) {
        const bool hasAddresses = std::ranges::any_of(table.rows, hasAddressCell);
        if (std::optional<Rows> rows = splitAtBestDelimiter(lines, hasAddresses))
            table = {.rows = std::move(*rows)};
    }
    while (!table.rows.isEmpty() && isEmptyRow(table.rows.last()))
        table.rows.removeLast();
    qsizetype columnCount = 0;
    for (const QStringList &row : std::as_const(table.rows))
        columnCount = std::max(columnCount, row.size());
    if (columnCount > kMaxTableRows)
        return fail(Text::tr("The table has more than %L1 columns.").arg(kMaxTableRows));
    for (QStringList &row : table.rows)
        row.resize(columnCount);
    return table;
}

Result<Table> readTableFile(const QString &path)
{
    return readRegularFile(path).and_then([&path](const QByteArray &bytes) -> Result<Table> {
        const QString text = textOfFile(bytes);
        if (text.contains(QChar()))
            return fail(Text::tr("is not a text file. Save it as CSV, or copy its cells"), path);
        return readTable(text);
    });
}

std::optional<QStringList> cellsOfOnlyColumn(const Table &table)
{
    const TableColumns whole{.heading = {}, .rows = table.rows};
    const QList<qsizetype> filled = columnsWhere(whole, [&whole](qsizetype column) {
        return whole.isMostly(column, [](const QString &) { return true; });
    });
    if (filled.size() != 1)
        return std::nullopt;
    QStringList cells;
    for (const QStringList &row : table.rows)
        cells.append(row[filled.first()]);
    const bool hasAddresses = hasAddressCell(cells);
    const auto isValue = [hasAddresses](const QString &cell) {
        const bool isTitle =
            hasAddresses ? !cell.contains(u'.') : cell.contains(u' ') && !cell.startsWith(u'/');
        return !cell.isEmpty() && !isHeadingCell(cell) && !isTitle;
    };
    // Empty lines before the first value are empty cells, unless they set off a title.
    qsizetype first = std::ranges::find_if(cells, isValue) - cells.begin();
    qsizetype firstEmpty = first;
    while (firstEmpty > 0 && cells[firstEmpty - 1].isEmpty())
        --firstEmpty;
    if (firstEmpty == 0 || isHeadingCell(cells[firstEmpty - 1]))
        first = firstEmpty;
    return cells.sliced(first);
}

bool TableColumns::isMostly(qsizetype column, bool (*accepts)(const QString &)) const
{
    qsizetype balance = 0;
    for (const QStringList &row : rows) {
        if (!row[column].isEmpty())
            balance += accepts(row[column]) ? 1 : -1;
    }
    return balance > 0;
}

QString TableColumns::describeOtherColumns(const QList<qsizetype> &taken) const
{
    QStringList names;
    for (qsizetype column = 0; column < rows.value(0).size(); ++column) {
        if (!taken.contains(column) && isMostly(column, [](const QString &) { return true; }))
            names.append(heading.value(column).isEmpty() ? Text::tr("column %1").arg(column + 1)
                                                         : heading[column]);
    }
    return names.isEmpty() ? QString() : Text::tr("Not taken: %1.").arg(joinFirstFewNames(names));
}

Result<TableColumns> findColumns(const Table &table, bool (*isOtherKind)(const QString &))
{
    const qsizetype headingRow = findHeadingRow(table.rows);
    TableColumns columns{.heading = table.rows.value(headingRow),
                         .rows = table.rows.sliced(headingRow + 1)};
    columns.rows.removeIf(isEmptyRow);
    const Result<qsizetype> address = findAddressColumn(columns, table.hasWords);
    if (!address)
        return std::unexpected(address.error());
    columns.address = *address;
    columns.name = findNameColumn(columns, isOtherKind);
    return columns;
}

QString describeOtherRows(qsizetype count)
{
    return count == 0 ? QString() : Text::tr("%n other rows were not taken.", nullptr, int(count));
}

bool resemblesAddress(const QString &cell)
{
    static const QRegularExpression pattern(uR"(\A\d+\.\d+\.\d+\.\d+\z)"_s);
    return cell.contains(pattern);
}

bool isAddressOfAnyComputer(const QString &cell)
{
    return isLoopback(cell) || cell == "255.255.255.255"_L1 || cell == "0.0.0.0"_L1;
}

} // namespace das
