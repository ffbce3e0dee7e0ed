#include "cli/frame/help.h"

#include "base/plan/secrets.h"
#include "base/support/text.h"
#include "cli/frame/terminal.h"

#include <algorithm>
#include <utility>

namespace das {

namespace {

constexpr qsizetype kHelpWidth = 80;

QString formatParagraph(const QString &text)
{
    return text.isEmpty() ? QString() : wrapText(text, kHelpWidth) + u"\n\n"_s;
}

QString formatSection(const QString &title, const QList<HelpRow> &rows)
{
    qsizetype width = 0;
    for (const HelpRow &row : rows)
        width = std::max(width, row.name.size());
    QString text = title + u'\n';
    for (const HelpRow &row : rows) {
        text += u"  "_s + row.name.leftJustified(row.text.isEmpty() ? 0 : width + 2);
        text += wrapText(row.text, kHelpWidth, width + 4, width + 4) + u'\n';
    }
    return text + u'\n';
}

/// Returns the option's name with its value placeholder, such as "--out DIR".
QString optionSyntax(const CommandOption &option)
{
    return option.value.isEmpty() ? option.name : option.name + u' ' + option.value;
}

HelpRow helpOptionRow()
{
    return {u"-h, --help"_s, Text::tr("Prints this help")};
}

QString usageLine(const QString &synopsis)
{
    return Text::tr("Usage: %1").arg(synopsis) + u"\n\n"_s;
}

QString exampleSection(const QStringList &examples)
{
    QList<HelpRow> rows;
    for (const QString &example : examples)
        rows.append({example, {}});
    return formatSection(Text::tr("Examples:"), rows);
}

} // namespace

QList<HelpRow> gettingStartedRows()
{
    return {{u"das-setup sample --product wso2das-3.0.0 --name orders > orders.dasplan"_s, {}},
            {u"# "_s + Text::tr("Enter your own addresses in that plan."), {}},
            {u"das-setup check orders.dasplan"_s, {}},
            {u"das-setup databases orders.dasplan --create --tables"_s, {}},
            {u"das-setup test orders.dasplan --fetch-jars --save"_s, {}},
            {u"das-setup bundle orders.dasplan --out bundles"_s, {}}};
}

QList<HelpRow> environmentVariableRows()
{
    return {{QString::fromLatin1(kDatabasePasswordVariable),
             Text::tr("The password of the first database connection, whatever its type")},
            {QString::fromLatin1(kSvnPasswordVariable),
             Text::tr("The password of the %1 user").arg(u"Subversion"_s)},
            {QString::fromLatin1(kAdminPasswordVariable),
             Text::tr("The password of the product's administrator")},
            {QString::fromLatin1(kKeystorePasswordVariable),
             Text::tr("The password of the cluster's keystore")},
            {QString::fromLatin1(kClusterPasswordVariable),
             Text::tr("The password with which the nodes sign in to each other")}};
}

QList<HelpRow> exitCodeRows()
{
    return {
        {u"0"_s, Text::tr("successful")},
        {u"1"_s, Text::tr("errors or differences were found, or a test failed")},
        {u"2"_s, Text::tr("the command or the plan is not valid, or a confirmation is missing")},
        {u"3"_s, Text::tr("reading or writing failed; existing files are unchanged")}};
}

HelpRow optionRow(const CommandOption &option)
{
    if (option.defaultValue.isEmpty())
        return {optionSyntax(option), option.help};
    const QString help = Text::tr("%1 (default: %2)");
    return {optionSyntax(option), help.arg(option.help, option.defaultValue)};
}

QString usageArguments(const Command &command)
{
    QString synopsis;
    for (const CommandOption &option : command.options) {
        switch (option.kind) {
        case OptionKind::Required:
            synopsis += u' ' + optionSyntax(option);
            break;
        case OptionKind::PositionalList:
            synopsis += u' ' + optionSyntax(option) + u"..."_s;
            break;
        case OptionKind::Repeatable:
            synopsis += u" ["_s + optionSyntax(option) + u" ...]"_s;
            break;
        case OptionKind::Text:
        case OptionKind::Flag:
            synopsis += u" ["_s + optionSyntax(option) + u']';
            break;
        }
    }
    return synopsis;
}

QString subcommandSynopsis(const Command &command)
{
    return u"das-setup "_s + command.name + usageArguments(command);
}

QString programHelp(const QList<Command> &commands)
{
    QString commandSections;
    QList<HelpRow> rows;
    for (qsizetype i = 0; i < commands.size(); ++i) {
        rows.append({commands[i].name, commands[i].description});
        if (commands.value(i + 1).heading != commands[i].heading)
            commandSections += formatSection(commands[i].heading, std::exchange(rows, {}));
    }
    return usageLine(u"das-setup COMMAND ..."_s) +
           formatParagraph(Text::tr(
               "Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.")) +
           commandSections + formatSection(Text::tr("First steps:"), gettingStartedRows()) +
           formatSection(Text::tr("Options:"),
                         {helpOptionRow(), {u"--version"_s, Text::tr("Prints the version")}}) +
           formatSection(Text::tr("Environment:"), environmentVariableRows()) +
           formatParagraph(
               Text::tr("Passwords are read from the --secrets file, the environment or the "
                        "keyring. If one is missing, the terminal asks for it.")) +
           formatSection(Text::tr("Exit codes:"), exitCodeRows()) +
           Text::tr("More: %1").arg(u"das-setup help COMMAND, man das-setup\n"_s);
}

QString subcommandHelp(const Command &command)
{
    QList<HelpRow> positionalRows;
    QList<HelpRow> options;
    for (const CommandOption &option : command.options)
        (option.isPositional() ? positionalRows : options).append(optionRow(option));
    options.append(helpOptionRow());
    // The list below the usage line has the options that may be omitted.
    Command mandatory = command;
    mandatory.options.removeIf([](const CommandOption &option) {
        return !option.isPositional() && option.kind != OptionKind::Required;
    });
    const QString ending =
        mandatory.options.size() < command.options.size() ? u" [OPTION...]"_s : QString();
    QString text = usageLine(subcommandSynopsis(mandatory) + ending) +
                   formatParagraph(command.description) + formatParagraph(command.longDescription);
    if (!positionalRows.isEmpty())
        text += formatSection(Text::tr("Arguments:"), positionalRows);
    text += formatSection(Text::tr("Options:"), options);
    return text + exampleSection(command.examples).chopped(1);
}

} // namespace das
