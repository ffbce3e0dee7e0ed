#pragma once

/// \file
/// Turns the text of the clipboard or of a file into rows of cells, and finds the columns with
/// names and addresses. noderows.h and hostrows.h read the nodes and the host names from that.

#include "base/support/result.h"

#include <QStringList>

#include <optional>

namespace das {

inline constexpr qsizetype kMaxTableCharacters = 1'000'000;
inline constexpr qsizetype kMaxTableRows = 1000;

struct Table {
    /// The trimmed cells. All rows have the same length, and an empty line is a row of empty cells.
    QList<QStringList> rows;
    /// True if spaces separate the cells, as in a hosts file. Such rows can have several names.
    bool hasWords = false;

    qsizetype columnCount() const { return rows.value(0).size(); }
};

/// Reads cells that are separated by tabs, semicolons, commas or vertical bars and may be quoted as
/// in CSV, or the words of a hosts file. Fails if the text exceeds one of the limits above.
Result<Table> readTable(const QString &text);

/// Reads the table in the file at `path`. Fails also if the file is unreadable or is not text.
Result<Table> readTableFile(const QString &path);

/// Returns the cells of a table that has only one column, without its title and its heading. An
/// empty line between them is an empty cell.
std::optional<QStringList> cellsOfOnlyColumn(const Table &table);

/// A table that is divided into its heading and the rows below that.
struct TableColumns {
    QStringList heading;     ///< It is empty if the table has none.
    QList<QStringList> rows; ///< Empty rows are omitted.
    /// The indexes of the columns with the names and the addresses of hosts, or -1.
    qsizetype name = -1;
    qsizetype address = -1;

    /// Returns true if more than half of the cells of `column` that are not empty are accepted.
    bool isMostly(qsizetype column, bool (*accepts)(const QString &cell)) const;
    /// Returns a sentence that names the columns which have values, but are not among `taken`.
    /// Returns an empty string if there are none.
    QString describeOtherColumns(const QList<qsizetype> &taken) const;
};

/// Recognizes the columns by their heading or their contents. A column whose cells `isOtherKind`
/// accepts has no names, unless its heading says so. Fails if several columns could have the
/// addresses.
Result<TableColumns> findColumns(const Table &table, bool (*isOtherKind)(const QString &cell));

/// Returns a sentence that says that `count` rows were not taken, or an empty string for 0.
QString describeOtherRows(qsizetype count);

/// Returns true if `cell` is meant as an IPv4 address, even if that has a mistake.
bool resemblesAddress(const QString &cell);

/// Returns true for the addresses in every hosts file, which name no host of a cluster.
bool isAddressOfAnyComputer(const QString &cell);

} // namespace das
