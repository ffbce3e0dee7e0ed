#include "cli/setup/commands.h"

#include "base/plan/closestword.h"
#include "base/support/text.h"
#include "cli/setup/explaincommand.h"

#include <QJsonObject>

namespace das {

namespace {

QStringList explainedIds()
{
    QStringList ids;
    for (const Explanation &explanation : explanations())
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

void reportUnknownId(const QString &id, CommandContext &context)
{
    context.reportError(ExitUsage,
                        {Text::tr("Unknown ID %1. `das-setup explain` lists all IDs.").arg(id)});
    if (const QString meant = closestWord(id, explainedIds()); !meant.isEmpty())
        context.printMessage(Text::tr("Did you mean \"%1\"?").arg(meant));
}

void runExplain(CommandContext &context)
{
    const QString id = context.text(u"ID"_s).remove(u'[').remove(u']');
    QList<Explanation> shown = explanations();
    if (!id.isEmpty()) {
        const auto found = std::ranges::find(shown, id, &Explanation::id);
        if (found == shown.end())
            return reportUnknownId(id, context);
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

Command explainCommand()
{
    return {u"explain"_s,
            Text::tr("Explains an issue, or lists the IDs of all issues"),
            {},
            {u"das-setup explain cluster.receiver.too-many"_s},
            {{u"ID"_s,
              OptionKind::Text,
              Text::tr("The ID that a command has printed in square brackets"),
              {},
              Completion::oneOf(explainedIds)},
             jsonOption(u"rule, fact, text"_s)},
            runExplain};
}

} // namespace das
