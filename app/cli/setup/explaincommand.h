#pragma once

#include "cli/frame/command.h"

namespace das {

struct Explanation {
    QString id;
    QString title;
    QString text;      ///< The explanation in Markdown.
    QString fact = {}; ///< For a rule of `check`, the name of the fact behind it.
};

/// Lists explanations on demand, so that only `explain` takes the time to read them.
using ExplanationSource = QList<Explanation> (*)();

/// Returns the command `explain` for the IDs that `listExplanations` returns.
Command explainCommand(ExplanationSource listExplanations);

/// Returns the explanations of the rules of `check`.
QList<Explanation> ruleExplanations();

/// Converts `markdown` to paragraphs of plain text, each on one line. Each row of a table and each
/// item of a list is a paragraph that begins with "- ". Empty strings separate the blocks.
QStringList plainParagraphs(const QString &markdown);

} // namespace das
