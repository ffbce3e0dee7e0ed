#pragma once

#include "base/document/sourcetext.h"

#include <QList>
#include <QString>
#include <QStringView>

#include <optional>

namespace das {

/// One space-separated part of a shell command, such as the program name or an argument.
struct ShellWord {
    TextSpan span;
    QString text;          ///< The word without quotes. Expansions such as $HOME are not evaluated.
    bool isLiteral = true; ///< True if the word contains no variable or command expansion.
};

/// Parses the shell word that begins at `offset`. The word ends at an unquoted space, tab, line
/// break or operator. Returns nullopt if a quote or a bracket of an expansion is not closed.
std::optional<ShellWord> shellWordAt(QStringView text, qsizetype offset);

/// Returns `text` as one shell word, in double quotes and with its special characters escaped.
QString quotedForShell(const QString &text);

} // namespace das
