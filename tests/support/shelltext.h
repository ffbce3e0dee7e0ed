#pragma once

#include <QProcess>
#include <QRegularExpression>
#include <QSet>

namespace das::test {

/// Returns what ShellCheck finds in `script`, or an empty text. Among other things, it finds the
/// variables that are read but never set, and those that are set but never read.
inline QByteArray shellCheckFindings(const QByteArray &script)
{
    QProcess shellcheck;
    shellcheck.setProcessChannelMode(QProcess::MergedChannels);
    shellcheck.start(QStringLiteral("shellcheck"), {QStringLiteral("-")});
    shellcheck.write(script);
    shellcheck.closeWriteChannel();
    const bool hasPassed = shellcheck.waitForFinished(-1) && shellcheck.exitCode() == 0;
    return hasPassed ? QByteArray() : "ShellCheck has failed: " + shellcheck.readAll();
}

/// Returns the first group of each match of `pattern` in `text`.
inline QSet<QString> findNames(const QString &text, const char *pattern)
{
    QSet<QString> names;
    for (const QRegularExpressionMatch &match :
         QRegularExpression(QString::fromLatin1(pattern)).globalMatch(text))
        names.insert(match.captured(1));
    return names;
}

inline QSet<QString> shellFunctionsOf(const QString &script)
{
    return findNames(script, R"((?m)^(\w+)\(\) )");
}

/// Returns the words of `script` that begin a command, or that it passes to a function as one.
inline QSet<QString> shellCommandsOf(QString script)
{
    static const QRegularExpression comment(QStringLiteral("(?m)(^| )# .*"));
    return findNames(
        script.remove(comment),
        R"((?m)(?:^|[;{()!]|[|&] |\b(?:if|then|else|do|while|until|\w+_owner|each_\w+) ) *)"
        R"((?=([a-z]\w*)[\s;)]))");
}

/// Returns the functions that `script` calls, but does not define. Unlike programs and the words of
/// a message, nearly all functions have an underscore in their names. So do the variables of awk.
inline QStringList undefinedShellFunctions(const QString &script)
{
    return (shellCommandsOf(script) - shellFunctionsOf(script) -
            findNames(script, R"(\b(\w+)(?: ?=|\+\+))"))
        .values()
        .filter(QStringLiteral("_"));
}

} // namespace das::test
