#include "cli/cli.h"

#include "cli/commands.h"
#include "cli/help.h"
#include "support/oneline.h"
#include "support/text.h"

#include <CLI/CLI.hpp>

#include <sstream>

namespace das {

namespace {

/// Makes `parser` print `help` for --help. CLI11's own help text cannot be translated and has no
/// examples.
void setHelp(CLI::App &parser, const QString &help)
{
    parser.formatter_fn([help](const CLI::App * /*app*/, const std::string & /*name*/,
                               CLI::AppFormatMode /*mode*/) { return help.toStdString(); });
}

void addSubcommand(CLI::App &rootParser, const Command &command)
{
    CLI::App *parser = rootParser.add_subcommand(command.name.toStdString());
    setHelp(*parser, subcommandHelp(command));
    for (const CommandOption &option : command.options) {
        const std::string name = option.name.toStdString();
        if (option.kind == OptionKind::Flag) {
            parser->add_flag(name);
            continue;
        }
        const bool takesMultipleValues =
            option.kind == OptionKind::PositionalList || option.kind == OptionKind::Repeatable;
        parser->add_option(name)
            ->required(option.kind == OptionKind::PositionalList ||
                       option.kind == OptionKind::Required)
            ->expected(1, takesMultipleValues ? -1 : 1)
            ->allow_extra_args(takesMultipleValues);
    }
}

void readArguments(const Command &command, const CLI::App &parser, CommandContext &context)
{
    for (const CommandOption &option : command.options) {
        QStringList &values = context.arguments[option.name];
        for (const std::string &value : parser.get_option(option.name.toStdString())->results())
            values.append(QString::fromStdString(value));
        if (values.isEmpty() && !option.defaultValue.isEmpty())
            values.append(option.defaultValue);
    }
}

/// Returns a description of a parse error. Common errors get a translated text instead of CLI11's.
QString describeParseError(const CLI::App &rootParser, const CLI::Error &error)
{
    QStringList unknownArguments;
    for (const std::string &word : rootParser.remaining(true))
        unknownArguments.append(QString::fromStdString(word));
    if (!unknownArguments.isEmpty())
        return Text::tr("unknown argument: %1").arg(unknownArguments.join(u' '));
    if (rootParser.get_subcommands().empty())
        return Text::tr("a verb is missing");
    const auto isMissingRequiredOption = [](const CLI::Option *option) {
        return option->get_required() && option->count() == 0;
    };
    const auto missingOptions =
        rootParser.get_subcommands().front()->get_options(isMissingRequiredOption);
    if (!missingOptions.empty())
        return Text::tr("%1 is missing")
            .arg(QString::fromStdString(missingOptions.front()->get_name()));
    const QString reason = QString::fromStdString(error.what());
    if (error.get_exit_code() == int(CLI::ExitCodes::ArgumentMismatch))
        return Text::tr("%1 takes one value").arg(reason.section(u':', 0, 0));
    return reason;
}

QString usageErrorMessage(const CLI::App *rootParser, const CLI::Error &error)
{
    QString helpCommandLine = u"das-setup --help"_s;
    if (const auto verbs = rootParser->get_subcommands(); !verbs.empty())
        helpCommandLine =
            u"das-setup %1 --help"_s.arg(QString::fromStdString(verbs.front()->get_name()));
    const QString helpHint = Text::tr("See `%1`.").arg(helpCommandLine);
    return describeParseError(*rootParser, error) + u'\n' + helpHint + u'\n';
}

} // namespace

QList<Command> commands()
{
    return {sandboxCommand(),   sampleCommand(),  productsCommand(), checkCommand(),
            explainCommand(),   testCommand(),    diffCommand(),     deployCommand(),
            undoCommand(),      applyCommand(),   restoreCommand(),  bundleCommand(),
            ansibleCommand(),   rolloutCommand(), diagramCommand(),  reportCommand(),
            databasesCommand(), verifyCommand(),  importCommand(),   snapshotCommand(),
            probeCommand()};
}

QList<Command> visibleCommands()
{
    QList<Command> visible = commands();
    visible.removeIf([](const Command &command) { return command.isHidden; });
    return visible;
}

CommandOption planOption()
{
    return {u"PLAN"_s,
            OptionKind::Required,
            Text::tr("The plan file"),
            {},
            Completion::file(u"dasplan"_s)};
}

CommandOption secretsOption()
{
    return {u"--secrets"_s, OptionKind::Text,
            Text::tr("JSON file with the passwords, readable only by you"), u"FILE"_s,
            Completion::file(u"json"_s)};
}

CommandOption jsonOption(const QString &commaSeparatedKeys)
{
    return {u"--json"_s, OptionKind::Flag,
            Text::tr("Prints a JSON array of objects with these keys: %1").arg(commaSeparatedKeys)};
}

namespace {

/// Runs the subcommand that the arguments name, or prints the help, the version or a usage error.
void parseAndRunCommand(const QStringList &arguments, CommandContext &context)
{
    CLI::App rootParser("", "das-setup");
    rootParser.set_version_flag("--version", std::string("das-setup ") + DAS_SETUP_VERSION);
    rootParser.require_subcommand(1);
    rootParser.failure_message([](const CLI::App *app, const CLI::Error &error) {
        return usageErrorMessage(app, error).toStdString();
    });
    const QList<Command> allCommands = commands();
    setHelp(rootParser, programHelp(visibleCommands()));
    for (const Command &command : allCommands)
        addSubcommand(rootParser, command);

    std::vector<std::string> parserArguments;
    for (const QString &argument : arguments.mid(1))
        parserArguments.insert(parserArguments.begin(), argument.toStdString());
    try {
        rootParser.parse(parserArguments);
    } catch (const CLI::ParseError &parseError) {
        std::ostringstream errorOutput;
        const int parserExitCode = rootParser.exit(parseError, context.streams.out, errorOutput);
        context.streams.err
            << terminalSafeText(QString::fromStdString(errorOutput.str())).toStdString();
        context.exitCode = parserExitCode == 0 ? ExitDone : ExitUsage;
        return;
    }
    for (const Command &command : allCommands) {
        const CLI::App &subcommandParser = *rootParser.get_subcommand(command.name.toStdString());
        if (!subcommandParser.parsed())
            continue;
        readArguments(command, subcommandParser, context);
        command.run(context);
    }
}

} // namespace

int runCli(const QStringList &arguments, CliStreams streams)
{
    CommandContext context{streams};
    parseAndRunCommand(arguments, context);
    if (!streams.out.flush())
        context.reportError(ExitFailure, {Text::tr("the output is incomplete: writing failed")});
    return context.exitCode;
}

} // namespace das
