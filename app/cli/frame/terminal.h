#pragma once

/// \file
/// Lays out the text of the commands for a terminal: rows with a state, line breaks and colours.
/// Output for a pipe or a file has the same rows, but neither line breaks nor colours.

#include <QStringList>

namespace das {

/// Describes where a stream leads. The default value stands for a pipe or a file.
struct Terminal {
    int width = 0; ///< The number of columns, or 0 if lines are not wrapped.
    bool hasColors = false;
};

/// Returns the terminal to which the file descriptor leads. The variable NO_COLOR and a terminal of
/// the type "dumb" turn the colours off.
Terminal terminalOf(int fileDescriptor);

/// One item of a report, such as an issue, a verdict or the result of a node.
struct Row {
    QString state = {};   ///< An untranslated keyword, such as "error" or "passed".
    QString subject = {}; ///< The node, server or option that the row describes, if any.
    QString text = {};
    QStringList linesBelow = {}; ///< Further lines, such as the remedy. Empty ones are left out.

    bool operator==(const Row &) const = default;
};

/// Returns `rows`, in which those that differ only in their subjects have become one.
QList<Row> withEqualRowsMerged(const QList<Row> &rows);

/// Returns `text` in a form that wrapText() keeps on one line, even if it is too long for that.
QString unbreakable(QString text);

/// Breaks `text`, which begins in column `firstColumn`, into lines of at most `width` columns. The
/// further lines get `indent` spaces. Words, short quotations and a short command after a colon
/// stay on one line, so that a command can be copied. A `width` of 0 breaks nothing.
QString wrapText(const QString &text, qsizetype width, qsizetype firstColumn = 0,
                 qsizetype indent = 0);

/// Returns the lines of `row`, each with its line break.
QString formatRow(const Row &row, const Terminal &terminal);

} // namespace das
