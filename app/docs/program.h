#pragma once

#include "cli/command.h"

namespace das {

/// An option that prints information and exits, such as --help. The parsers provide these options
/// themselves, so they are not in the command table.
struct InfoOption {
    QString name;      ///< Such as "--help".
    QString shortName; ///< Such as "-h". Empty if there is none.
    QString help;
};

/// The whole command line of one program.
struct Program {
    /// The program's name and the options that need no verb.
    Command command;
    QList<InfoOption> infoOptions;
    QList<Command> verbs = {};
    QList<InfoOption> verbInfoOptions = {}; ///< The info options that every verb accepts.
};

} // namespace das
