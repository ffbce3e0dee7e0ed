#include "cli/commands.h"

#include "bundle/samplepackzip.h"
#include "pack/packsource.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "plan/secretsfile.h"
#include "profile/profilecatalog.h"
#include "support/text.h"

#include <QFileInfo>

namespace das {

namespace {

/// Writes a sample plan and a small imitation of the product zip to `folder`, so that the user can
/// try das-setup without downloading the product.
void writeSamplePlanAndPack(ClusterPlan plan, const QString &folder, CommandContext &context)
{
    const Result<QString> zipPath = writeSamplePack(folder);
    if (!zipPath)
        return context.reportError(ExitFailure, zipPath.error());
    plan.source = QFileInfo(*zipPath).fileName();
    const QString planPath = folder + u"/sample.dasplan"_s;
    if (!context.write(planPath, planToJson(plan)))
        return;
    if (!QFileInfo::exists(secretsFilePathForPlan(planPath))) {
        if (const Result<> saved =
                saveSecretForPlan(planPath, kAdminPasswordName, generatePassword());
            !saved)
            return context.reportError(ExitFailure, saved.error());
    }
    context.printWrittenPaths({*zipPath, planPath, secretsFilePathForPlan(planPath)});
    context.suggestNextCommand(u"check"_s, planPath);
}

void runSample(CommandContext &context)
{
    const QString productId = context.text(u"--product"_s);
    const ProductProfile *profile = profileById(productId);
    if (profile == nullptr)
        return context.reportError(
            ExitUsage, {Text::tr("--product: \"%1\" is not supported; see `das-setup products`")
                            .arg(productId)});
    const QString name = context.text(u"--pattern"_s);
    const std::optional<Pattern> pattern =
        name.isEmpty() ? profile->patterns.first() : patternFromKeyword(name);
    if (!pattern)
        return context.reportError(
            ExitUsage,
            {Text::tr(
                 "--pattern: unknown pattern \"%1\"; use fully-distributed, minimum-ha or custom")
                 .arg(name)});
    if (!profile->patterns.contains(*pattern)) {
        QStringList names;
        for (const Pattern supportedPattern : profile->patterns)
            names.append(patternName(supportedPattern));
        context.reportError(ExitUsage, {Text::tr("--pattern: %1 does not support %2; use %3")
                                            .arg(profile->title, name, names.join(u", "_s))});
        return;
    }
    ClusterPlan plan = samplePlan(*pattern, productId);
    plan.security.hasCustomAdminPassword = true;
    if (context.text(u"--out"_s).isEmpty())
        return context.printJson(planToJson(plan));
    if (productId != kSamplePackProductId)
        return context.reportError(
            ExitUsage, {Text::tr("--out: the sample pack is always %1; remove --product")
                            .arg(kSamplePackProductId)});
    writeSamplePlanAndPack(plan, context.text(u"--out"_s), context);
}

QStringList deploymentPatternNames()
{
    QStringList names;
    for (const Keyword<Pattern> &pattern : kPatternKeywords)
        names.append(pattern.word);
    return names;
}

} // namespace

Command sampleCommand()
{
    return {u"sample"_s,
            Text::tr("Prints a complete sample plan"),
            Text::tr("Replace its hosts, addresses and names with your own."),
            {u"das-setup sample > orders.dasplan"_s,
             u"das-setup sample --pattern minimum-ha --product wso2das-3.1.0 > pair.dasplan"_s},
            {{u"--pattern"_s, OptionKind::Text,
              Text::tr("fully-distributed, minimum-ha or custom. Default: depends on the product"),
              u"NAME"_s, Completion::oneOf(deploymentPatternNames)},
             {u"--product"_s, OptionKind::Text, Text::tr("A product id. See `das-setup products`"),
              u"ID"_s, Completion::oneOf(productIds), u"wso2das-3.0.0"_s},
             {u"--out"_s, OptionKind::Text,
              Text::tr("Creates the plan and a small sample pack in this folder"), u"DIR"_s,
              Completion::folder()}},
            runSample};
}

} // namespace das
