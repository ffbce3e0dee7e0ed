#include "cli/setup/commands.h"

#include "base/pack/packsource.h"
#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/plan/secretsfile.h"
#include "base/profile/profilecatalog.h"
#include "base/support/text.h"
#include "setup/input/hadoopsettings.h"
#include "setup/output/samplepackzip.h"
#include "setup/rules/initialplan.h"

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
    context.setPlanFile(planPath);
    context.suggestNextCommand(u"check"_s);
}

/// Replaces the example of Hadoop in `plan` with the cluster of the site files at `paths`.
Result<> useHadoopFiles(ClusterPlan &plan, const QStringList &paths, const CommandContext &context)
{
    // No address of the example may remain beside the real ones.
    EventStorePlan store = plan.eventStore;
    store.zookeeperQuorum.clear();

    store.hdfs.clear();
    const Result<HadoopSettings> settings = HadoopConfiguration::fromPaths(paths).and_then(
        [&store](const HadoopConfiguration &files) { return readHadoopSettings(files, store); });
    if (!settings)
        return std::unexpected(settings.error());
    plan.eventStore = settings->store;
    plan.databases.eventStore = {};
    plan.hosts.clear();
    if (!settings->hasQuorum)
        context.printMessage(Text::tr("The files name no ZooKeeper quorum. Add hbase-site.xml."));
    for (const QString &warning : settings->warnings)
        context.printMessage(warning);
    return {};
}

void runSample(CommandContext &context)
{
    const QString folder = context.text(u"--out"_s);
    QString productId = context.text(u"--product"_s);
    if (productId.isEmpty())
        productId = folder.isEmpty() ? kDefaultProductId : QString(kSamplePackProductId);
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
    // The sample pack comes with the cluster of the blog that it was modelled on.
    ClusterPlan plan =
        folder.isEmpty() ? createExamplePlan(*pattern, productId) : samplePlan(*pattern, productId);
    useDefaultSettings(plan);
    if (const QString clusterName = context.text(u"--name"_s); !clusterName.isEmpty())
        nameNewCluster(plan, clusterName);
    if (const QStringList paths = context.optionValues(u"--hadoop"_s); !paths.isEmpty()) {
        if (const Result<> used = useHadoopFiles(plan, paths, context); !used)
            return context.reportError(ExitUsage, used.error());
    }
    if (folder.isEmpty())
        return context.printJson(planToJson(plan));
    if (productId != kSamplePackProductId)
        return context.reportError(
            ExitUsage, {Text::tr("--out: the sample pack is always %1; remove --product")
                            .arg(kSamplePackProductId)});
    writeSamplePlanAndPack(plan, folder, context);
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
    return {
        u"sample"_s,
        Text::tr("Prints a complete sample plan"),
        Text::tr("It has the same defaults as a new cluster in the window. Replace its addresses "
                 "and hosts with your own."),
        {u"das-setup sample > orders.dasplan"_s,
         u"das-setup sample --pattern minimum-ha --name orders > orders.dasplan"_s,
         u"das-setup sample --hadoop hbase-clientconfig.zip > orders.dasplan"_s},
        {{u"--name"_s, OptionKind::Text,
          Text::tr("The name of the cluster. Its domain and its databases are named after it"),
          u"NAME"_s},
         {u"--pattern"_s, OptionKind::Text,
          Text::tr("fully-distributed, minimum-ha or custom. Default: depends on the product"),
          u"NAME"_s, Completion::oneOf(deploymentPatternNames)},
         {u"--product"_s, OptionKind::Text,
          Text::tr("A product id. See `das-setup products`. Default: %1").arg(kDefaultProductId),
          u"ID"_s, Completion::oneOf(productIds)},
         {u"--hadoop"_s, OptionKind::Repeatable,
          Text::tr("Takes the event store from Hadoop's site files, their folder or their zip"),
          u"PATH"_s, Completion::file(u"xml"_s)},
         {u"--out"_s, OptionKind::Text,
          Text::tr("Creates a demonstration in this folder instead: a small sample pack of DAS "
                   "3.0.0, and a plan for it"),
          u"DIR"_s, Completion::folder()}},
        runSample};
}

} // namespace das
