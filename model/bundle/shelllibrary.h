#pragma once

/// \file
/// Selects the functions of a shell script that one of its commands needs. A host parses node.sh
/// for each command, and again for each change of the user, so a smaller script saves CPU time.

#include <QHash>
#include <QStringList>

namespace das {

/// A shell script, divided into its functions and the code between them.
///
/// A function starts with `NAME() {` or `NAME() (` in the first column. It ends on the same line,
/// or at the next line that consists of only the closing bracket and is not in a here-document.
class ShellLibrary {
public:
    explicit ShellLibrary(const QString &script);

    /// Returns the script with only the function `name` and the functions that it or the code
    /// between the functions can reach. A function is reached wherever its name occurs as a word.
    /// The comments between the functions are left out.
    QString scriptFor(const QString &name) const;

private:
    /// A function, or a line of the code between the functions.
    struct Block {
        QString text;
        QList<qsizetype> usedFunctions = {}; ///< Indexes in m_blocks.
        bool isFunction = false;
    };

    QList<Block> m_blocks;
    QHash<QString, qsizetype> m_indexByFunctionName;
};

} // namespace das
