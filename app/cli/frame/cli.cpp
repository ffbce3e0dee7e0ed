#include "cli/frame/cli.h"

#include "base/plan/closestword.h"
#include "base/support/log.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/frame/help.h"

#include <CLI/CLI.hpp>

#include <poll.h>
#include <unistd.h>

#include <iostream>

namespace das {

namespace {

DAS_LOGGING_CATEGORY(lcCommand, "command")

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

/// Returns the option of `parser` that the user has probably meant by `typed`, or an empty string.
QString closestOption(const CLI::App &parser, const QString &typed)
{
    const QString word = typed.section(u'=', 0, 0).sliced(typed.startsWith("--"_L1) ? 2 : 1);
    QStringList names;
    for (const CLI::Option *option : parser.get_options()) {
        for (const std::string &name : option->get_lnames())
            names.append(QString::fromStdString(name));
    }
    // If the user typed a single letter, such as -o, suggest a long option that starts with that
    // letter, such as --out. The commands have no single-letter options.
    const auto startsWithWord = [&word](const QString &name) { return name.startsWith(word); };
    const auto optionWithPrefix = std::ranges::find_if(names, startsWithWord);
    const QString name = word.size() == 1 && optionWithPrefix != names.end()
                             ? *optionWithPrefix
                             : closestWord(word, names);
    return name.isEmpty() ? name : u"--"_s + name;
}

QString describeUnknownArgument(const CLI::App &rootParser, const QString &word)
{
    const auto appendSuggestion = [](const QString &message, const QString &suggestion) {
        return suggestion.isEmpty()
                   ? message
                   : message + u'\n' + Text::tr("Did you mean \"%1\"?").arg(suggestion);
    };
    const std::vector<CLI::App *> subcommandParsers = rootParser.get_subcommands();
    if (word.startsWith(u'-'))
        return appendSuggestion(
            Text::tr("unknown option: %1").arg(word),
            closestOption(subcommandParsers.empty() ? rootParser : *subcommandParsers.front(),
                          word));
    if (!subcommandParsers.empty())
        return Text::tr("unknown argument: %1").arg(word);
    QStringList names;
    for (const CLI::App *parser : rootParser.get_subcommands({}))
        names.append(QString::fromStdString(parser->get_name()));
    return appendSuggestion(Text::tr("unknown command: %1").arg(word), closestWord(word, names));
}

/// Returns a description of a parse error. Common errors get a translated text instead of CLI11's.
QString describeParseError(const CLI::App &rootParser, const CLI::Error &error)
{
    if (const std::vector<std::string> unknown = rootParser.remaining(true); !unknown.empty())
        return describeUnknownArgument(rootParser, QString::fromStdString(unknown.front()));
    if (rootParser.get_subcommands().empty())
        return Text::tr("%1 is missing").arg(u"COMMAND"_s);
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
    if (const auto subcommandParsers = rootParser->get_subcommands(); !subcommandParsers.empty())
        helpCommandLine = u"das-setup %1 --help"_s.arg(
            QString::fromStdString(subcommandParsers.front()->get_name()));
    const QString helpHint = Text::tr("See `%1`.").arg(helpCommandLine);
    return describeParseError(*rootParser, error) + u'\n' + helpHint + u'\n';
}

/// Returns the arguments after the program's name, with "help COMMAND" turned into
/// "COMMAND --help", and "--verbose COMMAND" into "COMMAND --verbose".
QStringList withCommandFirst(const QStringList &arguments)
{
    if (arguments.value(1) == "--verbose"_L1 && arguments.size() > 2)
        return QStringList{arguments[2], arguments[1]} + arguments.mid(3);
    if (arguments.value(1) != "help"_L1)
        return arguments.mid(1);
    return arguments.mid(2, 1) + QStringList{u"--help"_s};
}

/// Returns true if `out` is standard output and is piped into a program that has already exited, as
/// in `das-setup ... | head`.
bool isOutputPipeClosed(const std::ostream &out)
{
    pollfd output{STDOUT_FILENO, 0, 0};
    return &out == &std::cout && ::poll(&output, 1, 0) == 1 && (output.revents & POLLERR) != 0;
}

/// Runs the subcommand that the arguments name, or prints the help, the version or a usage error.
void parseAndRunCommand(const QStringList &arguments, CommandContext &context)
{
    const QStringList words = withCommandFirst(arguments);
    CLI::App rootParser("", "das-setup");
    rootParser.set_version_flag("--version", std::string("das-setup ") + DAS_SETUP_VERSION);
    rootParser.require_subcommand(1);
    setHelp(rootParser, programHelp(context.commands));
    for (const Command &command : context.commands)
        addSubcommand(rootParser, command);

    std::vector<std::string> parserArguments;
    for (const QString &argument : words)
        parserArguments.insert(parserArguments.begin(), argument.toStdString());
    try {
        rootParser.parse(parserArguments);
    } catch (const CLI::ParseError &parseError) {
        // CLI11 throws a ParseError with exit code 0 for --help and --version. Print the help or
        // version only if all arguments were recognized. For example, `das-setup help chekc` must
        // be a usage error.
        if (parseError.get_exit_code() == 0 && rootParser.remaining().empty()) {
            rootParser.exit(parseError, context.streams.out);
            return;
        }
        context.streams.err
            << terminalSafeText(usageErrorMessage(&rootParser, parseError)).toStdString();
        context.exitCode = ExitUsage;
        return;
    }
    for (const Command &command : context.commands) {
        const CLI::App &subcommandParser = *rootParser.get_subcommand(command.name.toStdString());
        if (!subcommandParser.parsed())
            continue;
        readArguments(command, subcommandParser, context);
        if (context.hasFlag(u"--verbose"_s))
            printLog();
        qCInfo(lcCommand).noquote()
            << describeProgramForLog(QStringLiteral("das-setup " DAS_SETUP_VERSION));
        const LoggedTask task(lcCommand(), command.name);
        if (!rejectUnknownRiskNames(context))
            command.run(context);
        task.logResult(u"exit code %1"_s.arg(int(context.exitCode)));
    }
}

} // namespace

int runCli(const QList<Command> &commands, const QStringList &arguments, CliStreams streams)
{
    CommandContext context{streams, commands};
    if (arguments.size() > 1) {
        parseAndRunCommand(arguments, context);
    } else {
        context.printMultilineText(programHelp(commands));
        context.exitCode = ExitUsage;
    }
    if (streams.out.flush())
        return context.exitCode;
    if (!isOutputPipeClosed(streams.out))
        context.printMessage(Text::tr("the output is incomplete: writing failed"));
    return ExitFailure;
}

} // namespace das
