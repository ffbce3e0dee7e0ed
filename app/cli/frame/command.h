#pragma once

#include <QList>
#include <QStringList>

#include <algorithm>
#include <functional>

namespace das {

struct CommandContext;

enum class OptionKind : quint8 {
    Required,       ///< A mandatory value, either positional ("PLAN") or named ("--out").
    Text,           ///< A value that the user may omit, either positional or named.
    Flag,           ///< A switch that takes no value.
    PositionalList, ///< One or more positional values at the end of the command line.
    Repeatable,     ///< A named option that takes any number of values and may be repeated.
};

/// Describes what a shell offers as the value of an option when the user presses Tab.
struct Completion {
    enum class Kind : quint8 {
        Nothing,
        File, ///< A file that ends in `suffix`. Folders are offered too, to navigate to the file.
        Folder,
        Choice,     ///< One of the words from `listChoices`.
        ChoiceList, ///< Several of the words from `listChoices`, separated by commas.
        Node,       ///< A node ID from the plan file that is named on the command line.
        NodeFile,   ///< A node ID and a file, in the form NODE=FILE.
        User,       ///< The name of a user on this computer.
    };
    using ChoiceProvider = std::function<QStringList()>;

    Kind kind = Kind::Nothing;
    QString suffix = {}; ///< The file extension without the dot, such as "dasplan".
    /// Returns the words to offer for tab completion. The list is computed on demand, because that
    /// can be slow and only the generator of the completion scripts needs it.
    ChoiceProvider listChoices = {};

    static Completion file(const QString &extension) { return {Kind::File, extension}; }
    static Completion folder() { return {Kind::Folder}; }
    static Completion oneOf(ChoiceProvider choiceProvider)
    {
        return {Kind::Choice, {}, std::move(choiceProvider)};
    }
    static Completion multipleChoice(ChoiceProvider choiceProvider)
    {
        return {Kind::ChoiceList, {}, std::move(choiceProvider)};
    }
    static Completion node() { return {Kind::Node}; }
    static Completion nodeAndFilePair() { return {Kind::NodeFile}; }
    static Completion user() { return {Kind::User}; }
};

/// One option or positional argument of a command.
struct CommandOption {
    QString name; ///< The name, such as "PLAN" for a positional argument or "--out" for an option.
    OptionKind kind = OptionKind::Text;
    QString help;
    QString value = {}; ///< The placeholder for the value in the help, such as "DIR".
    Completion completion = {};
    QString defaultValue = {}; ///< The value that is used if the option is not given.

    bool isPositional() const { return !name.startsWith(u"--"); }
};

/// Describes a command, such as `das-setup check`, and its options. The argument parser, the --help
/// text, the man pages and the shell completions are generated from this description.
struct Command {
    QString name;
    QString description;     ///< A one-line summary for the list of subcommands in the help.
    QString longDescription; ///< Additional text for the subcommand's --help. May be empty.
    QStringList examples;    ///< Complete example command lines.
    QList<CommandOption> options;
    std::function<void(CommandContext &context)> run = {};
    QString heading = {}; ///< The heading under which the program's help lists the command.

    /// Inserts `newOptions` before the option `nextOption`, which must exist.
    void insertOptionsBefore(const QString &nextOption, const QList<CommandOption> &newOptions)
    {
        for (const CommandOption &option : newOptions)
            options.insert(std::ranges::find(options, nextOption, &CommandOption::name), option);
    }
};

} // namespace das
