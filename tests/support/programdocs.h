#pragma once

#include "cli/frame/command.h"

#include <QSet>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

namespace das::test {

/// Returns the roff source of the generated man page NAME.1. For easier searching, "\-" is replaced
/// by "-" and the font escapes are removed.
QString manPageSource(const QString &name);

/// Returns the man page section that starts with the heading `title`, or an empty string.
QString manSection(const QString &source, const QString &title);

/// Returns the long options, such as "--out", that occur in `text`.
QSet<QString> longOptionsIn(const QString &text);

/// Returns the long options that `command` accepts.
QSet<QString> acceptedLongOptions(const Command &command);

/// Creates orders.dasplan, other.txt and a subfolder named "folder" in `folder`.
void createFilesToComplete(const QTemporaryDir &folder);

/// Returns bash's tab completions for the last word of `typedWords`. The shell runs in `folder`.
/// Bash splits words at "=", so pass "--out=x" as three words: "--out", "=" and "x".
QStringList bashCompletions(const QStringList &typedWords, const QString &folder = {});
/// Returns fish's tab completions for the last word of `typedWords`. The shell runs in `folder`.
QStringList fishCompletions(const QStringList &typedWords, const QString &folder = {});
/// Returns zsh's tab completions for the last word of a command line, sorted. The shell runs in
/// `folder`. A completion omits the text up to the last "=" or ",": "--out=x" is returned as "x".
QStringList zshCompletions(const QStringList &typedWords, const QString &folder = {});

} // namespace das::test
