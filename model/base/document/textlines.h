#pragma once

#include <QList>
#include <QString>
#include <QStringView>

namespace das {

/// Returns the offset of the first character of the line that contains `offset`.
qsizetype lineBegin(QStringView text, qsizetype offset);
/// Returns the offset of the next line break ("\n" or "\r\n"), or the text's size if there is none.
qsizetype lineEnd(QStringView text, qsizetype offset);
/// Returns the offset at which the following line begins, or the text's size on the last line.
qsizetype nextLineBegin(QStringView text, qsizetype offset);
/// Returns the leading spaces and tabs of the line that contains `offset`.
QStringView indentationAt(QStringView text, qsizetype offset);
/// Returns true if only spaces and tabs precede `offset` on its line.
bool startsLine(QStringView text, qsizetype offset);
/// Returns true if the character is a space or a tab.
bool isBlank(QChar character);

/// Maps text offsets to line numbers by binary search, for callers that need many lookups.
class LineTable {
public:
    explicit LineTable(QStringView text);
    /// Returns the 1-based number of the line that contains `offset`.
    int lineAt(qsizetype offset) const;

private:
    QList<qsizetype> m_lineStarts{0};
};

} // namespace das
