#include "support/programdocs.h"

#include "support/clirun.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::test {

namespace {

QString generatedDocPath(const QString &name)
{
    return QStringLiteral(DAS_DOCS_DIR "/") + name;
}

/// Runs a shell and returns its output lines. On an error, returns the error text as the only item.
QStringList shellOutputLines(const QString &shell, const QStringList &arguments,
                             const QString &folder = {})
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"HOME"_s, folder); // Ignore the user's shell configuration.
    process.setProcessEnvironment(environment);
    process.setWorkingDirectory(folder);
    process.start(shell, arguments);
    if (!process.waitForFinished())
        return {shell + u" does not end"_s};
    if (const QByteArray error = process.readAllStandardError(); !error.isEmpty())
        return {QString::fromUtf8(error)};
    return QString::fromUtf8(process.readAllStandardOutput()).split(u'\n', Qt::SkipEmptyParts);
}

} // namespace

QString manPageSource(const QString &name)
{
    QFile file(generatedDocPath(name + u".1"_s));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no man page of %s", qPrintable(name));
    return QString::fromUtf8(file.readAll())
        .replace(u"\\-"_s, u"-"_s)
        .remove(QRegularExpression(uR"(\\f[BR])"_s));
}

QString manSection(const QString &source, const QString &title)
{
    const qsizetype start = source.indexOf(title);
    if (start < 0)
        return {};
    // `title` starts with ".SH " for a man page section, or with ".SS " for a subsection.
    const QString roffHeadingMacro = title.left(4);
    const qsizetype end = source.indexOf(
        QRegularExpression(roffHeadingMacro == u".SS "_s ? u"\n\\.S[SH] "_s : u"\n\\.SH "_s),
        start + title.size());
    return source.mid(start, end < 0 ? -1 : end - start);
}

QSet<QString> longOptionsIn(const QString &text)
{
    static const QRegularExpression option(u"(?<![\\w-])--[a-z][a-z-]*"_s);
    QSet<QString> options;
    for (const QRegularExpressionMatch &match : option.globalMatch(text))
        options.insert(match.captured());
    return options;
}

QSet<QString> acceptedLongOptions(const Command &command)
{
    QSet<QString> names;
    for (const CommandOption &option : command.options)
        names += longOptionsIn(option.name);
    return names;
}

void createFilesToComplete(const QTemporaryDir &folder)
{
    QDir(folder.path()).mkdir(u"folder"_s);
    for (const QString &name : {u"orders.dasplan"_s, u"other.txt"_s}) {
        QFile file(folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(runCliCommand({u"sample"_s}).out);
        // This node ID contains a command substitution, which the completion scripts must never
        // execute.
        file.write("\"id\": \"receiver$(touch folder/owned)\"\n");
    }
}

QStringList bashCompletions(const QStringList &typedWords, const QString &folder)
{
    const QString script = uR"(
        compopt() { :; }
        . "$0"
        COMP_WORDS=("$@")
        COMP_CWORD=$(($# - 1))
        function=$(complete -p "$1")
        function=${function#*-F }
        ${function% *} "$1" "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}"
        printf '%s\n' "${COMPREPLY[@]}")"_s;
    return shellOutputLines(
        u"bash"_s,
        QStringList{u"--norc"_s, u"-c"_s, script, generatedDocPath(typedWords.first())} +
            typedWords,
        folder);
}

QStringList fishCompletions(const QStringList &typedWords, const QString &folder)
{
    const QString file = generatedDocPath(typedWords.first() + u".fish"_s);
    QStringList completions =
        shellOutputLines(u"fish"_s,
                         {u"--no-config"_s, u"-c"_s, u"source $argv[1]; complete -C $argv[2]"_s,
                          file, typedWords.join(u' ')},
                         folder);
    for (QString &completion : completions)
        completion = completion.section(u'\t', 0, 0);
    return completions;
}

QStringList zshCompletions(const QStringList &typedWords, const QString &folder)
{
    // Tab completion works only in an interactive zsh, so this script starts zsh on a
    // pseudo-terminal and types the command. It overrides zsh's compadd builtin to print the
    // matches.
    const QString script = uR"(
        export TERM=dumb DOCS=$0 DUMP=$2 SETUP='
            fpath=($DOCS $fpath)
            autoload -U compinit && compinit -u -C -d $DUMP
            compadd() {
                if (( ${@[(I)-[ADO]]} )); then builtin compadd "$@"; return; fi
                local -a offers
                builtin compadd -O offers "$@"
                (( $#offers )) && printf "\nOFFER %s\n" $offers
                builtin compadd "$@"
            }
            finish() { zle complete-word; print "\nDONE"; exit }
            zle -N finish
            bindkey "^I" finish
            print READY'
        zmodload zsh/zpty
        zpty shell zsh -f -i
        zpty -w shell 'eval $SETUP'
        zpty -r shell output '*READY*'
        zpty -w -n shell "$1"$'\t'
        zpty -r shell output '*DONE*'
        zpty -d shell
        print -rl -- ${(ou)${(M)${(f)output//$'\r'}:#OFFER *}#OFFER })"_s;
    // Without its dump file, compinit reads the completions of all programs again in each call.
    static const QTemporaryDir dumpFolder;
    return shellOutputLines(u"zsh"_s,
                            {u"-f"_s, u"-c"_s, script, generatedDocPath({}), typedWords.join(u' '),
                             dumpFolder.filePath(u"dump"_s)},
                            folder);
}

} // namespace das::test
