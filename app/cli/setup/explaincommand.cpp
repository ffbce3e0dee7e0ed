#include "cli/setup/commands.h"

#include "base/plan/closestword.h"
#include "base/support/text.h"
#include "setup/rules/validate.h"

#include <QRegularExpression>

namespace das {

namespace {

QStringList cellsOfTableRow(const QString &line)
{
    QStringList cells = line.mid(1, line.size() - 2).split(u'|');
    for (QString &cell : cells)
        cell = cell.trimmed();
    return cells;
}

/// Returns an item for each row of a table: its first cell, and the others with their headings.
QStringList itemsOfTable(const QStringList &lines)
{
    const QStringList headings = cellsOfTableRow(lines.first());
    QStringList items;
    QString subject;
    for (const QString &line : lines.mid(2)) {
        const QStringList cells = cellsOfTableRow(line);
        if (!cells.first().isEmpty()) // An empty cell repeats the one above it.
            subject = cells.first();
        QStringList values;
        for (qsizetype i = 1; i < cells.size(); ++i) {
            if (!cells[i].isEmpty())
                values.append(cells.size() > 2 ? u"%1 (%2)"_s.arg(cells[i], headings.value(i))
                                               : cells[i]);
        }
        items.append(u"- %1: %2"_s.arg(subject, values.join(u", "_s)));
    }
    return items;
}

QStringList idsOf(const QList<Explanation> &explanations)
{
    QStringList ids;
    for (const Explanation &explanation : explanations)
        ids.append(explanation.id);
    return ids;
}

void printExplanation(const Explanation &explanation, const CommandContext &context)
{
    context.print(explanation.title);
    context.print({});
    for (const QString &paragraph : plainParagraphs(explanation.text)) {
        const qsizetype indent = paragraph.startsWith("- "_L1) ? 2 : 0;
        context.printMultilineText(
            wrapText(paragraph, context.streams.outTerminal.width, 0, indent) + u'\n');
    }
}

void reportUnknownId(const QString &id, const QStringList &knownIds, CommandContext &context)
{
    context.reportError(ExitUsage,
                        {Text::tr("Unknown ID %1. `das-setup explain` lists all IDs.").arg(id)});
    if (const QString meant = closestWord(id, knownIds); !meant.isEmpty())
        context.printMessage(Text::tr("Did you mean \"%1\"?").arg(meant));
}

void runExplain(QList<Explanation> shown, CommandContext &context)
{
    const QString id = context.text(u"ID"_s).remove(u'[').remove(u']');
    if (!id.isEmpty()) {
        const auto found = std::ranges::find(shown, id, &Explanation::id);
        if (found == shown.end())
            return reportUnknownId(id, idsOf(shown), context);
        if (!context.wantsJson())
            return printExplanation(*found, context);
        shown = QList<Explanation>{*found};
    }
    for (const Explanation &explanation : std::as_const(shown))
        context.printListItem(explanation.id + u'\t' + explanation.title,
                              {{u"rule"_s, explanation.id},
                               {u"fact"_s, explanation.fact},
                               {u"text"_s, explanation.text}});
    context.printJsonItems();
}

} // namespace

QList<Explanation> ruleExplanations()
{
    // The sources at the end of a fact are meant for maintainers.
    static const QRegularExpression sources(u"\n\n(Read|Run|Reported)\\b"_s);
    QList<Explanation> explanations;
    for (const QString &id : ruleIds()) {
        const ProductFact &fact = *documentationForRule(id);
        explanations.append({id, fact.title, fact.text.section(sources, 0, 0), fact.name});
    }
    return explanations;
}

QStringList plainParagraphs(const QString &markdown)
{
    static const QRegularExpression link(uR"(\[([^\]]+)\]\([^)]+\))"_s);
    static const QRegularExpression markup(uR"(```\w*|`|\*\*)"_s);
    static const QRegularExpression itemStart(uR"(\n(?=- |\d+\. ))"_s);
    QStringList paragraphs;
    for (const QString &block :
         QString(markdown).replace(link, u"\\1"_s).remove(markup).split(u"\n\n"_s)) {
        if (!paragraphs.isEmpty())
            paragraphs.append(QString());
        for (const QString &item :
             block.startsWith(u'|') ? itemsOfTable(block.split(u'\n')) : block.split(itemStart))
            paragraphs.append(item.simplified());
    }
    return paragraphs;
}

Command explainCommand(ExplanationSource listExplanations)
{
    return {u"explain"_s,
            Text::tr("Explains an issue, or lists the IDs of all issues"),
            {},
            {u"das-setup explain cluster.receiver.too-many"_s},
            {{u"ID"_s,
              OptionKind::Text,
              Text::tr("The ID that a command has printed in square brackets"),
              {},
              Completion::oneOf([=] { return idsOf(listExplanations()); })},
             jsonOption(u"rule, fact, text"_s)},
            [=](CommandContext &context) { runExplain(listExplanations(), context); }};
}

} // namespace das
