#include "docs/manpage.h"

#include "base/support/literals.h"

#include <QRegularExpression>

#include <utility>

namespace das {

namespace {

/// Returns `text` as one line of roff, the markup of man pages. Text in `backticks` becomes bold.
QString roffLine(QString text)
{
    static const QRegularExpression code(u"`([^`]*)`"_s);
    text.replace(u'\\', uR"(\e)"_s).replace(u'-', uR"(\-)"_s).replace(code, uR"(\fB\1\fR)"_s);
    // roff would read a line that begins with a full stop or an apostrophe as a formatting command.
    const bool looksLikeRoffCommand = text.startsWith(u'.') || text.startsWith(u'\'');
    return (looksLikeRoffCommand ? uR"(\&)"_s : QString()) + text + u'\n';
}

QString boldLine(const QString &text)
{
    return roffLine(u'`' + text + u'`');
}

QList<HelpRow> optionRows(const Command &command)
{
    QList<HelpRow> rows;
    for (const CommandOption &option : command.options)
        rows.append(optionRow(option));
    return rows;
}

} // namespace

QString manSynopsis(const Program &program)
{
    return boldLine(program.command.name) + roffLine(usageArguments(program.command).trimmed());
}

QString manOptions(const Program &program)
{
    QList<HelpRow> rows = optionRows(program.command);
    for (const PrintAndExitOption &option : program.printAndExitOptions) {
        const QString prefix = option.shortName.isEmpty() ? QString() : option.shortName + u", "_s;
        rows.append({prefix + option.name, option.help});
    }
    return manDefinitionList(rows);
}

QString manSubcommands(const Program &program)
{
    QString lines;
    QString heading;
    for (const Command &subcommand : program.subcommands) {
        if (std::exchange(heading, subcommand.heading) != subcommand.heading)
            lines += u".SH "_s + roffLine(heading.toUpper().remove(u':'));
        lines += u".SS "_s + roffLine(subcommand.name) + boldLine(subcommandSynopsis(subcommand));
        lines += u".PP\n"_s + roffLine(subcommand.description + u'.');
        if (!subcommand.longDescription.isEmpty())
            lines += roffLine(subcommand.longDescription);
        lines += manDefinitionList(optionRows(subcommand));
        lines += u".PP\nFor example:\n.RS\n"_s + manExamples(subcommand.examples) + u".RE\n"_s;
    }
    return lines;
}

QString manDefinitionList(const QList<HelpRow> &rows)
{
    QString lines;
    for (const HelpRow &row : rows)
        lines += u".TP\n"_s + boldLine(row.name) + roffLine(row.text);
    return lines;
}

QString manExamples(const QStringList &commandLines)
{
    QString lines = u".EX\n"_s;
    for (const QString &commandLine : commandLines)
        lines += roffLine(commandLine);
    return lines + u".EE\n"_s;
}

} // namespace das
