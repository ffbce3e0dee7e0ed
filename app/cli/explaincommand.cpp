#include "cli/commands.h"

#include "support/text.h"
#include "validate/rulefacts.h"

#include <QJsonObject>

namespace das {

namespace {

void runExplain(CommandContext &context)
{
    const QString id = context.text(u"RULE"_s);
    if (!id.isEmpty() && !ruleIds().contains(id))
        return context.stop(
            ExitUsage, {Text::tr("Unknown rule %1. `das-setup explain` lists all rules.").arg(id)});
    for (const QString &rule : id.isEmpty() ? ruleIds() : QStringList{id}) {
        const ProductFact *fact = factForRule(rule);
        if (id.isEmpty() || context.wantsJson())
            context.printItem(
                rule + u'\t' + fact->name,
                {{u"rule"_s, rule}, {u"fact"_s, fact->name}, {u"text"_s, fact->text}});
        else
            context.printText(fact->title + u"\n\n"_s + fact->text + u'\n');
    }
    context.endItems();
}

} // namespace

Command explainCommand()
{
    return {u"explain"_s,
            Text::tr("Explains a rule, or lists all rules"),
            Text::tr("Shows the fact behind the rule, and its source."),
            {u"das-setup explain cluster.receiver.too-many"_s},
            {{u"RULE"_s,
              OptionKind::Text,
              Text::tr("The rule's id, from the output of check"),
              {},
              Completion::oneOf(ruleIds)},
             jsonOption(u"rule, fact, text"_s)},
            runExplain};
}

} // namespace das
