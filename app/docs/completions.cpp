#include "docs/completions.h"

#include "support/literals.h"
#include "support/shellquote.h"

namespace das {

namespace {

using Kind = Completion::Kind;

/// Returns the first sentence of a help text, as a short description for tab completion.
QString firstSentence(const QString &help)
{
    const QString sentence = help.section(u". "_s, 0, 0);
    return sentence.endsWith(u'.') ? sentence.chopped(1) : sentence;
}

QString quotedWords(QStringList words)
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
        return prefix + u"_words "_s + quotedWords(completion.choices());
    case Kind::ChoiceList:
        return prefix + u"_list "_s + quotedWords(completion.choices());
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
QString bashCaseBranches(const Program &program, const QString &verb, const Command &command,
                         const QList<InfoOption> &infoOptions)
{
    const QString branchFormat = u"    %1:%2) %3 ;;\n"_s;
    QString branches;
    QStringList names;
    for (const CommandOption &option : command.options) {
        const QString name = option.isPositional() ? u"argument"_s : option.name;
        if (!option.isPositional())
            names.append(name);
        if (option.kind != OptionKind::Flag)
            branches +=
                branchFormat.arg(verb, name, valueCompletionCode(program, option.completion));
    }
    for (const InfoOption &option : infoOptions)
        names.append(option.name);
    const QString optionNameCompletionCode =
        shellFunctionPrefix(program) + u"_words "_s + quotedWords(names);
    return branches + branchFormat.arg(verb, u"options"_s, optionNameCompletionCode);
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
        const QString count = option.kind == OptionKind::List ? u"*"_s : QString();
        return u"%1:%2:%3"_s.arg(count, option.name, action);
    }
    const QString description = zshDescription(option.help);
    if (option.kind == OptionKind::Flag)
        return option.name + description;
    const QString specificationFormat =
        option.kind == OptionKind::Repeatable ? u"*%1%2:*-*:%3:%4"_s : u"%1=%2:%3:%4"_s;
    return specificationFormat.arg(option.name, description, option.value, action);
}

/// Returns the option specifications of `command` for zsh's _arguments function, one per line.
QString zshArguments(const Program &program, const Command &command,
                     const QList<InfoOption> &infoOptions)
{
    QStringList specifications;
    for (const InfoOption &option : infoOptions) {
        for (const QString &name : {option.shortName, option.name}) {
            if (!name.isEmpty())
                specifications.append(u"(- *)"_s + name + zshDescription(option.help));
        }
    }
    for (const CommandOption &option : command.options)
        specifications.append(zshOptionSpec(program, option));
    QString arguments;
    for (const QString &specification : specifications)
        arguments += u" \\\n    "_s + shellQuoted(specification);
    return arguments;
}

/// Returns one fish `complete` command for each option of `command`. Each of these lines starts
/// with `linePrefix`.
QString fishCommandRules(const Program &program, const QString &linePrefix, const Command &command,
                         const QList<InfoOption> &infoOptions)
{
    QString rules;
    for (const InfoOption &option : infoOptions) {
        rules += linePrefix + u" -l "_s + option.name.sliced(2);
        if (!option.shortName.isEmpty())
            rules += u" -s "_s + option.shortName.sliced(1);
        rules += u" -d "_s + shellQuoted(firstSentence(option.help)) + u'\n';
    }
    for (const CommandOption &option : command.options) {
        rules += linePrefix;
        if (!option.isPositional()) {
            rules += u" -l "_s + option.name.sliced(2);
            rules += option.kind == OptionKind::Flag ? u""_s : u" -x"_s;
            rules += u" -d "_s + shellQuoted(firstSentence(option.help));
        }
        if (const QString completionCode = valueCompletionCode(program, option.completion);
            !completionCode.isEmpty())
            rules += u" -k -a "_s + shellQuoted(u'(' + completionCode + u')');
        rules += u'\n';
    }
    return rules;
}

} // namespace

QString bashRules(const Program &program)
{
    if (program.verbs.isEmpty())
        return bashCaseBranches(program, u"*"_s, program.command, program.infoOptions);
    QString branches = bashCaseBranches(program, {}, program.command, program.infoOptions);
    QStringList names;
    for (const Command &verb : program.verbs) {
        names.append(verb.name);
        branches += bashCaseBranches(program, verb.name, verb, program.subcommandInfoOptions);
    }
    return u"    :argument) %1_words %2 ;;\n"_s.arg(shellFunctionPrefix(program),
                                                    quotedWords(names)) +
           branches;
}

QString zshRules(const Program &program)
{
    const QString arguments = zshArguments(program, program.command, program.infoOptions);
    if (program.verbs.isEmpty())
        return u"_arguments"_s + arguments + u'\n';
    QString verbs;
    QString branches;
    for (const Command &verb : program.verbs) {
        verbs += u"    "_s + shellQuoted(verb.name + u':' + verb.description) + u'\n';
        branches += u"arguments:%1) _arguments%2 ;;\n"_s.arg(
            verb.name, zshArguments(program, verb, program.subcommandInfoOptions));
    }
    return uR"(local curcontext=$curcontext state line
local -a verbs=(
%1)
_arguments -C%2 \
    '1:verb:->verb' '*::argument:->arguments' && return
case $state:$words[1] in
verb:*) _describe verb verbs ;;
%3esac
)"_s.arg(verbs, arguments, branches);
}

QString fishRules(const Program &program)
{
    const QString fishCommandPrefix = u"complete -c "_s + program.command.name;
    if (program.verbs.isEmpty())
        return fishCommandRules(program, fishCommandPrefix, program.command, program.infoOptions);
    const auto linePrefixForSubcommand = [&](const QString &verb) {
        return fishCommandPrefix +
               u" -n \"%1_verb_is '%2'\""_s.arg(shellFunctionPrefix(program), verb);
    };
    QString rules = fishCommandRules(program, linePrefixForSubcommand({}), program.command,
                                     program.infoOptions);
    for (const Command &verb : program.verbs) {
        rules += u"\n%1 -a %2 -d %3\n"_s.arg(linePrefixForSubcommand({}), verb.name,
                                             shellQuoted(verb.description));
        rules += fishCommandRules(program, linePrefixForSubcommand(verb.name), verb,
                                  program.subcommandInfoOptions);
    }
    return rules;
}

QString shellFunctionPrefix(const Program &program)
{
    return u'_' + QString(program.command.name).replace(u'-', u'_');
}

} // namespace das
