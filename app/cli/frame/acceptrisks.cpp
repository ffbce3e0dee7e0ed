#include "cli/frame/acceptrisks.h"

#include "base/support/text.h"

namespace das {

namespace {

QStringList riskNames(std::span<const Risk> risks)
{
    QStringList names;
    for (const Risk risk : risks)
        names.append(riskTexts(risk).name);
    return names;
}

} // namespace

CommandOption acceptOption(std::span<const Risk> risks)
{
    const QStringList names = riskNames(risks);
    return {
        u"--accept"_s, OptionKind::Repeatable,
        Text::tr("Accepts a risk without a question. The names are: %1").arg(names.join(u", "_s)),
        u"NAME"_s, Completion::oneOf([names] { return names; })};
}

bool rejectUnknownRiskNames(CommandContext &context)
{
    for (const QString &name : context.optionValues(u"--accept"_s)) {
        if (!riskNamed(name)) {
            QStringList knownNames = riskNames(kDeploymentRisks) + riskNames(kUndoRisks);
            knownNames.removeDuplicates();
            context.reportError(ExitUsage, {Text::tr("--accept: unknown risk %1; use %2")
                                                .arg(name, knownNames.join(u", "_s))});
            return true;
        }
    }
    return false;
}

QList<Risk> acceptedRisks(const CommandContext &context)
{
    QList<Risk> risks;
    for (const QString &name : context.optionValues(u"--accept"_s)) {
        if (const std::optional<Risk> risk = riskNamed(name))
            risks.append(*risk);
    }
    return risks;
}

bool acceptRisks(const QList<Risk> &risks, CommandContext &context)
{
    QStringList missingOptions;
    for (const Risk risk : risks) {
        const RiskTexts texts = riskTexts(risk);
        if (acceptedRisks(context).contains(risk))
            continue;
        context.printMessage(texts.explanation);
        if (!missingOptions.isEmpty() || !context.askYesNo(texts.question))
            missingOptions.append(u"--accept "_s + texts.name);
    }
    if (!missingOptions.isEmpty())
        context.reportError(ExitUsage,
                            {Text::tr("use %1 to confirm").arg(missingOptions.join(u' '))});
    return missingOptions.isEmpty();
}

bool acceptFailedTests(const QStringList &failures, CommandContext &context)
{
    for (const QString &failure : failures)
        context.printMessageRows({{u"failing"_s, {}, failure}});
    return failures.isEmpty() || acceptRisks({Risk::FailedTest}, context);
}

} // namespace das
