#include "docs/completions.h"

#include "base/support/literals.h"
#include "base/support/shellquote.h"

namespace das {

namespace {

using Kind = Completion::Kind;

/// Returns the first sentence of a help text, as a short description for tab completion.
QString firstSentence(const QString &help)
{
    const QString textBeforeFullStop = help.section(u". "_s, 0, 0);
    return textBeforeFullStop.endsWith(u'.') ? textBeforeFullStop.chopped(1) : textBeforeFullStop;
}

QString joinShellQuoted(QStringList words)
{
    for (QString &word : words)
        word = shellQuoted(word);
    return words.join(u' ');
}

/// Returns the shell code that completes an option's value, such as "_das_setup_files dasplan", or
/// an empty string if there is nothing to offer. The same code works in bash, zsh and fish.
QString valueCompletionCode(const Program &program, const Completion &completion)
{
    const QString prefix = shellFunctionPrefix(program);
    switch (completion.kind) {
    case Kind::File:
        return prefix + u"_files "_s + completion.suffix;
    case Kind::Folder:
        return prefix + u"_folders"_s;
    case Kind::Choice:
        return prefix + u"_words "_s + joinShellQuoted(completion.listChoices());
    case Kind::ChoiceList:
        return prefix + u"_list "_s + joinShellQuoted(completion.listChoices());
    case Kind::Node:
        return prefix + u"_nodes"_s;
    case Kind::NodeFile:
        return prefix + u"_node_files"_s;
    case Kind::User:
        return prefix + u"_users"_s;
    case Kind::Nothing:
        break;
    }
    return {};
}

/// Returns the bash `case` branches that complete the options of one subcommand. For example, the
/// branch "bundle:--out) ... ;;" completes the value in `das-setup bundle --out`.
QString bashCaseBranches(const Program &program, const QString &subcommandName,
                         const Command &command,
                         const QList<PrintAndExitOption> &printAndExitOptions)
{
    const QString caseBranchFormat = u"    %1:%2) %3 ;;\n"_s;
    QString caseBranches;
    QStringList names;
    for (const CommandOption &option : command.options) {
        const QString name = option.isPositional() ? u"argument"_s : option.name;
        if (!option.isPositional())
            names.append(name);
        if (option.kind != OptionKind::Flag)
            caseBranches += caseBranchFormat.arg(subcommandName, name,
                                                 valueCompletionCode(program, option.completion));
    }
    for (const PrintAndExitOption &option : printAndExitOptions)
        names.append(option.name);
    const QString optionNameCompletionCode =
        shellFunctionPrefix(program) + u"_words "_s + joinShellQuoted(names);
    return caseBranches +
           caseBranchFormat.arg(subcommandName, u"options"_s, optionNameCompletionCode);
}

QString zshDescription(const QString &help)
{
    QString text = firstSentence(help);
    for (const QChar specialCharacter : u"\\[]:"_s)
        text.replace(specialCharacter, u"\\"_s + specialCharacter);
    return u'[' + text + u']';
}

/// Returns the specification of an option for zsh's _arguments; see zshcompsys(1).
QString zshOptionSpec(const Program &program, const CommandOption &option)
{
    // Wrap the completion code in {...}, so that zsh runs it without adding its own arguments.
    const QString completionCode = valueCompletionCode(program, option.completion);
    const QString action = completionCode.isEmpty() ? QString() : u'{' + completionCode + u'}';
    if (option.isPositional()) {
        const QString count = option.kind == OptionKind::PositionalList ? u"*"_s : QString();
        return u"%1:%2:%3"_s.arg(count, option.name, action);
    }
    const QString description = zshDescription(option.help);
    if (option.kind == OptionKind::Flag)
        return option.name + description;
    const QString optionSpecFormat =
        option.kind == OptionKind::Repeatable ? u"*%1%2:*-*:%3:%4"_s : u"%1=%2:%3:%4"_s;
    return optionSpecFormat.arg(option.name, description, option.value, action);
}

/// Returns the option specifications of `command` for zsh's _arguments function, one per line.
QString zshOptionSpecLines(const Program &program, const Command &command,
                           const QList<PrintAndExitOption> &printAndExitOptions)
{
    QStringList optionSpecs;
    for (const PrintAndExitOption &option : printAndExitOptions) {
        for (const QString &name : {option.shortName, option.name}) {
            if (!name.isEmpty())
                optionSpecs.append(u"(- *)"_s + name + zshDescription(option.help));
        }
    }
    for (const CommandOption &option : command.options)
        optionSpecs.append(zshOptionSpec(program, option));
    QString arguments;
    for (const QString &optionSpec : optionSpecs)
        arguments += u" \\\n    "_s + shellQuoted(optionSpec);
    return arguments;
}

/// Returns one fish `complete` command for each option of `command`. Each of these lines starts
/// with `linePrefix`.
QString fishOptionCompletions(const Program &program, const QString &linePrefix,
                              const Command &command,
                              const QList<PrintAndExitOption> &printAndExitOptions)
{
    QString fishScriptLines;
    for (const PrintAndExitOption &option : printAndExitOptions) {
        fishScriptLines += linePrefix + u" -l "_s + option.name.sliced(2);
        if (!option.shortName.isEmpty())
            fishScriptLines += u" -s "_s + option.shortName.sliced(1);
        fishScriptLines += u" -d "_s + shellQuoted(firstSentence(option.help)) + u'\n';
    }
    for (const CommandOption &option : command.options) {
        fishScriptLines += linePrefix;
        if (!option.isPositional()) {
            fishScriptLines += u" -l "_s + option.name.sliced(2);
            fishScriptLines += option.kind == OptionKind::Flag ? u""_s : u" -x"_s;
            fishScriptLines += u" -d "_s + shellQuoted(firstSentence(option.help));
        }
        if (const QString completionCode = valueCompletionCode(program, option.completion);
            !completionCode.isEmpty())
            fishScriptLines += u" -k -a "_s + shellQuoted(u'(' + completionCode + u')');
        fishScriptLines += u'\n';
    }
    return fishScriptLines;
}

} // namespace

QString bashCompletionCode(const Program &program)
{
    if (program.subcommands.isEmpty())
        return bashCaseBranches(program, u"*"_s, program.command, program.printAndExitOptions);
    QString caseBranches =
        bashCaseBranches(program, {}, program.command, program.printAndExitOptions);
    QStringList names;
    for (const Command &subcommand : program.subcommands) {
        names.append(subcommand.name);
        caseBranches += bashCaseBranches(program, subcommand.name, subcommand,
                                         program.subcommandPrintAndExitOptions);
    }
    return u"    :argument) %1_words %2 ;;\n"_s.arg(shellFunctionPrefix(program),
                                                    joinShellQuoted(names)) +
           caseBranches;
}

QString zshCompletionCode(const Program &program)
{
    const QString arguments =
        zshOptionSpecLines(program, program.command, program.printAndExitOptions);
    if (program.subcommands.isEmpty())
        return u"_arguments"_s + arguments + u'\n';
    QString subcommands;
    QString caseBranches;
    for (const Command &subcommand : program.subcommands) {
        subcommands +=
            u"    "_s + shellQuoted(subcommand.name + u':' + subcommand.description) + u'\n';
        caseBranches += u"arguments:%1) _arguments%2 ;;\n"_s.arg(
            subcommand.name,
            zshOptionSpecLines(program, subcommand, program.subcommandPrintAndExitOptions));
    }
    return uR"(local curcontext=$curcontext state line
local -a subcommands=(
%1)
_arguments -C%2 \
    '1:subcommand:->subcommand' '*::argument:->arguments' && return
case $state:$words[1] in
subcommand:*) _describe command subcommands ;;
%3esac
)"_s.arg(subcommands, arguments, caseBranches);
}

QString fishCompletionCode(const Program &program)
{
    const QString fishCommandPrefix = u"complete -c "_s + program.command.name;
    if (program.subcommands.isEmpty())
        return fishOptionCompletions(program, fishCommandPrefix, program.command,
                                     program.printAndExitOptions);
    const auto linePrefixForSubcommand = [&](const QString &subcommandName) {
        return fishCommandPrefix +
               u" -n \"%1_verb_is '%2'\""_s.arg(shellFunctionPrefix(program), subcommandName);
    };
    QString fishScriptLines = fishOptionCompletions(program, linePrefixForSubcommand({}),
                                                    program.command, program.printAndExitOptions);
    for (const Command &subcommand : program.subcommands) {
        fishScriptLines += u"\n%1 -a %2 -d %3\n"_s.arg(linePrefixForSubcommand({}), subcommand.name,
                                                       shellQuoted(subcommand.description));
        fishScriptLines += fishOptionCompletions(program, linePrefixForSubcommand(subcommand.name),
                                                 subcommand, program.subcommandPrintAndExitOptions);
    }
    return fishScriptLines;
}

QString shellFunctionPrefix(const Program &program)
{
    return u'_' + QString(program.command.name).replace(u'-', u'_');
}

} // namespace das
