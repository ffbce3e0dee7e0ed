#pragma once

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace das {

/// Returns whether `c` can affect how the surrounding text is displayed: a control character, a
/// line or paragraph separator, or a bidirectional formatting character.
bool changesDisplay(QChar c);

/// Returns `text` with a space in place of each changesDisplay() character except tabs.
QString oneLine(QString text);

/// Returns `text` with U+FFFD in place of each changesDisplay() character except tabs and line
/// endings, so that it is safe to print to a terminal.
QString sanitizedLines(QString text);

/// Returns equivalent JSON in which each changesDisplay() character in a string is escaped.
QByteArray sanitizedJson(const QByteArray &json);

/// Joins at most `maxCount` names and counts the rest, as in "a, b, c and 4 more".
QString joinFirstNames(const QStringList &names, qsizetype maxCount);

} // namespace das
