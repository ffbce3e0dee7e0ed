#include "cli/commands.h"

#include "rules/rulefacts.h"
#include "support/text.h"

#include <QJsonObject>

namespace das {

namespace {

void runExplain(CommandContext &context)
{
    const QString requestedRuleId = context.text(u"RULE"_s);
    if (!requestedRuleId.isEmpty() && !ruleIds().contains(requestedRuleId))
        return context.reportError(
            ExitUsage, {Text::tr("Unknown rule %1. `das-setup explain` lists all rules.")
                            .arg(requestedRuleId)});
    for (const QString &ruleId :
         requestedRuleId.isEmpty() ? ruleIds() : QStringList{requestedRuleId}) {
        const ProductFact *ruleDocumentation = documentationForRule(ruleId);
        if (requestedRuleId.isEmpty() || context.wantsJson())
            context.printListItem(ruleId + u'\t' + ruleDocumentation->name,
                                  {{u"rule"_s, ruleId},
                                   {u"fact"_s, ruleDocumentation->name},
                                   {u"text"_s, ruleDocumentation->text}});
        else
            context.printMultilineText(ruleDocumentation->title + u"\n\n"_s +
                                       ruleDocumentation->text + u'\n');
    }
    context.printJsonItems();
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
