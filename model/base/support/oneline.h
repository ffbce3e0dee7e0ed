#pragma once

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace das {

/// Returns whether `c` can affect how the surrounding text is displayed: a control character, a
/// line or paragraph separator, or a bidirectional formatting character.
bool isControlOrBidiCharacter(QChar c);

/// Returns `text` as a single line: line breaks, control characters other than tabs, and
/// bidirectional formatting characters are replaced with spaces.
QString oneLine(QString text);

/// Makes `text` safe to print to a terminal by replacing control and bidirectional formatting
/// characters with U+FFFD. Tabs and line endings are kept.
QString terminalSafeText(QString text);

/// Returns equivalent JSON that is safe to print to a terminal: control and bidirectional
/// formatting characters in strings are written as Unicode escape sequences.
QByteArray terminalSafeJson(const QByteArray &json);

/// Joins at most `maxCount` names and counts the rest, as in "a, b, c and 4 more".
QString joinNamesUpTo(const QStringList &names, qsizetype maxCount);

} // namespace das
