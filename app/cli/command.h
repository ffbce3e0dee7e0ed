#pragma once

#include <QList>
#include <QStringList>

namespace das {

struct CommandContext;

enum class OptionKind : quint8 {
    Required, ///< a value that must be given; the name is a position's ("PLAN") or "--name"
    Text,     ///< a value that may be given
    Flag,     ///< given or not
    List,     ///< one or more values at the end of the call; the name is a position's ("HOME")
    Several,  ///< any number of values, after one "--name" or several
};

/// Describes what a shell offers as the value of an option when the user presses Tab.
struct Completion {
    enum class Kind : quint8 {
        Nothing,
        File, ///< Folders, and files that end in `suffix`.
        Folder,
        Choice,     ///< One of `choices`.
        ChoiceList, ///< Several of `choices`, separated by commas.
        Node,       ///< The ID of a node in the plan that is on the command line.
        NodeFile,   ///< NODE=FILE.
        User,       ///< The name of a user on this computer.
    };
    using Choices = QStringList (*)();

    Kind kind = Kind::Nothing;
    QString suffix = {}; ///< Without the dot, such as "dasplan".
    /// A function, because some lists take time to compute and only the build needs them.
    Choices choices = nullptr;

    static Completion file(const QString &extension) { return {Kind::File, extension}; }
    static Completion folder() { return {Kind::Folder}; }
    static Completion oneOf(Choices words) { return {Kind::Choice, {}, words}; }
    static Completion listOf(Choices words) { return {Kind::ChoiceList, {}, words}; }
    static Completion node() { return {Kind::Node}; }
    static Completion nodeAndFile() { return {Kind::NodeFile}; }
    static Completion user() { return {Kind::User}; }
};

/// One option or positional argument of a command.
struct CommandOption {
    QString name; ///< "PLAN" or "--out"
    OptionKind kind = OptionKind::Text;
    QString help;
    QString value = {}; ///< what a value is called in the help: "DIR"
    Completion completion = {};
    QString preset = {}; ///< the value where none is given

    bool isPositional() const { return !name.startsWith(u"--"); }
};

/// One verb of das-setup, or the command line of the wizard. The parser, the output of --help, the
/// man pages and the shell completions are all derived from this description.
struct Command {
    QString name;
    QString description;  ///< a line for the list of verbs
    QString details;      ///< the sentences that somebody who uses it wants besides; may be empty
    QStringList examples; ///< calls
    QList<CommandOption> options;
    void (*run)(CommandContext &context) = nullptr;
};

} // namespace das
