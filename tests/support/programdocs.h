#pragma once

#include "cli/commands.h"

#include <QSet>
#include <QString>
#include <QStringList>

namespace das::test {

/// Returns the source of the generated man page NAME.1, with plain dashes and without font changes.
QString manPage(const QString &name);

/// Returns the man page section that starts with the heading `title`, or an empty string.
QString manSection(const QString &source, const QString &title);

/// Returns the long options, such as "--out", that occur in `text`.
QSet<QString> optionsIn(const QString &text);

/// Returns the long options that `command` accepts.
QSet<QString> optionsOf(const Command &command);

/// Returns bash's tab completions for the last word of `line`, whose first word is the program.
/// The shell runs in `folder`. Pass "=" as a word of its own.
QStringList completedByBash(const QStringList &line, const QString &folder = {});
/// Returns fish's tab completions for the last word of `line`. The shell runs in `folder`.
QStringList completedByFish(const QStringList &line, const QString &folder = {});
/// Returns zsh's tab completions for the last word of `line`, sorted and without the text up to the
/// last "=" or ",". The shell runs in `folder`.
QStringList completedByZsh(const QStringList &line, const QString &folder = {});

} // namespace das::test
