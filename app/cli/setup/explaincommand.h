#pragma once

/// \file
/// Provides the texts of `das-setup explain` for every ID that a command can print.

#include <QStringList>

namespace das {

struct Explanation {
    QString id;
    QString title;
    QString text;      ///< The explanation in Markdown.
    QString fact = {}; ///< For a rule of `check`, the name of the fact behind it.
};

/// Returns the explanations of the rules, of the known errors of the logs, and of the issues in
/// resources/explanations/issues.md.
QList<Explanation> explanations();

/// Converts `markdown` to paragraphs of plain text, each on one line. Each row of a table and each
/// item of a list is a paragraph that begins with "- ". Empty strings separate the blocks.
QStringList plainParagraphs(const QString &markdown);

} // namespace das
