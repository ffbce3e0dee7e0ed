#pragma once

#include "cli/frame/commonoptions.h"

namespace das {

struct Explanation {
    QString id;
    QString title;
    QString text;      ///< The explanation in Markdown.
    QString fact = {}; ///< For a rule of `check`, the name of the fact behind it.
};

/// Lists explanations on demand, so that only `explain` takes the time to read them.
using ExplanationSource = QList<Explanation> (*)();

/// Returns the explanations of the rules of `check`.
QList<Explanation> ruleExplanations();

/// Converts `markdown` to paragraphs of plain text, each on one line. Each row of a table and each
/// item of a list is a paragraph that begins with "- ". Empty strings separate the blocks.
QStringList plainParagraphs(const QString &markdown);

/// Returns the commands that set up a cluster, in the order in which the help lists them. The
/// command `explain` knows the IDs of `listExplanations`.
QList<Command> setupCommands(ExplanationSource listExplanations = ruleExplanations);

// Each of the following functions describes one command. To add a command, create
// <name>command.cpp, declare its function here, and add it to setupCommands().
Command sandboxCommand();
Command sampleCommand();
Command productsCommand();
Command checkCommand();
Command keysCommand();
Command explainCommand(ExplanationSource listExplanations);
Command testCommand();
Command diffCommand();
Command deployCommand();
Command undoCommand();
Command bundleCommand();
Command diagramCommand();
Command databasesCommand();

/// Returns the IDs of the supported products, for the completion of --product.
QStringList productIds();

} // namespace das
