#pragma once

#include "cli/commands.h"

#include <QSet>
#include <QString>
#include <QStringList>

namespace das::test {

/// Returns the source of packaging/man/NAME.1, with escaped hyphens replaced by plain hyphens.
QString manPage(const QString &name);

/// Returns the man page section that starts with the heading `title`, or an empty string.
QString manSection(const QString &source, const QString &title);

/// Returns the long options, such as "--out", that occur in `text`.
QSet<QString> optionsIn(const QString &text);

/// Returns the long options that `command` accepts.
QSet<QString> optionsOf(const Command &command);

/// Returns the shell's completions for the last word of `line`, which starts with the program name.
/// The shell runs in `folder`, with `path` prepended to PATH. For Bash, "=" must be a separate
/// word.
QStringList completedByBash(const QStringList &line, const QString &folder = {},
                            const QString &path = {});
QStringList completedByFish(const QStringList &line, const QString &folder = {},
                            const QString &path = {});

/// Returns the specifications that the zsh completion of `program` defines for the arguments of
/// `verb`, or for the first argument if `verb` is empty.
QStringList zshSpecifications(const QString &program, const QString &verb = {});

} // namespace das::test
