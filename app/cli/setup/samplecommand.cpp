#include "cli/setup/commands.h"

#include "base/pack/packsource.h"
#include "base/plan/planjson.h"
#include "base/plan/planpaths.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/plan/secretsfile.h"
#include "base/profile/profilecatalog.h"
#include "base/support/text.h"
#include "setup/input/hadoopsettings.h"
#include "setup/output/samplepackzip.h"
#include "setup/rules/claims.h"
#include "setup/rules/initialplan.h"
#include "setup/rules/plancopy.h"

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

/// Replaces the Hadoop of `plan` with the cluster of the site files at `paths`.
Result<> useHadoopFiles(ClusterPlan &plan, const QStringList &paths, const CommandContext &context)
{
    // No address of the previous one may remain beside the new ones.
    EventStorePlan store = plan.eventStore;
    for (QStringList *servers : {&store.zookeeperQuorum, &store.backupMasters, &store.regionServers,
                                 &store.dataNodes, &store.nameNodes})
        servers->clear();
    store.hbaseMaster.clear();
    store.hdfs.clear();
    const Result<HadoopSettings> settings = HadoopConfiguration::fromPaths(paths).and_then(
        [&store](const HadoopConfiguration &files) { return readHadoopSettings(files, store); });
    if (!settings)
        return std::unexpected(settings.error());
    plan.eventStore = settings->store;
    plan.databases.eventStore = {};
    if (!settings->hasQuorum)
        context.printMessage(Text::tr("The files name no ZooKeeper quorum. Add hbase-site.xml."));
    for (const QString &warning : settings->warnings)
        context.printMessage(warning);
    return {};
}

/// Returns the plan of the new cluster that --like, --name and --product describe.
Result<ClusterPlan> createCopy(const DeploymentInput &original, const CommandContext &context)
{
    const QString name = context.text(u"--name"_s).trimmed();
    if (name.isEmpty())
        return fail(Text::tr("--like: add --name with the name of the new cluster"));
    ClusterPlan plan = copyForNewCluster(original.plan, original.planFile);
    nameCopy(plan, original.plan, name);
    const auto isDerivedFromName = [](const Claim &claim) {
        return claim.kind != Claim::Kind::HBase && claim.kind != Claim::Kind::Hdfs;
    };
    const QList<Claim> shared = findSharedClaims(plan, original.plan);
    if (const auto claim = std::ranges::find_if(shared, isDerivedFromName); claim != shared.end())
        return fail(Text::tr("--name: choose another name, because both clusters would have %1")
                        .arg(claim->name));
    if (const QString product = context.text(u"--product"_s);
        !product.isEmpty() && product != plan.product) {
        plan.product = product;
        followChangeOfProduct(plan, original.plan.product);
        plan.source.clear();
    }
    // The new plan usually goes into the current folder, where a relative path keeps its meaning.
    if (!plan.source.isEmpty() && resolvePlanPath(original.plan.source, u"plan"_s) == plan.source)
        plan.source = original.plan.source;
    if (plan.source.isEmpty())
        plan.source = plan.product + u".zip"_s;
    nameDownloadedJars(plan, {});
    if (const QStringList paths = context.optionValues(u"--hadoop"_s); !paths.isEmpty())
        return useHadoopFiles(plan, paths, context).transform([&plan] { return plan; });
    return plan;
}

void printCopy(CommandContext &context)
{
    if (rejectOptions({u"--pattern"_s, u"--out"_s}, u"--like"_s, context))
        return;
    const std::optional<DeploymentInput> original = loadPlan(context.text(u"--like"_s), context);
    if (!original)
        return;
    const Result<ClusterPlan> plan = createCopy(*original, context);
    if (!plan)
        return context.reportError(ExitUsage, plan.error());
    context.printJson(planToJson(*plan));
    context.printMessage(Text::tr("Enter the ip of each node in the new plan. Its first bundles or "
                                  "deployment create its own passwords and key."));
    if (const QString warning = describeSharedEventStore(*plan, original->plan); !warning.isEmpty())
        context.printMessage(warning);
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
    if (!context.text(u"--like"_s).isEmpty())
        return printCopy(context);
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
        plan.hosts.clear(); // The sample's host names belong to its own Hadoop.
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
         u"das-setup sample --hadoop hbase-clientconfig.zip > orders.dasplan"_s,
         u"das-setup sample --like staging.dasplan --name production > production.dasplan"_s},
        {{u"--name"_s, OptionKind::Text,
          Text::tr("The name of the cluster. Its domain and its databases are named after it"),
          u"NAME"_s},
         {u"--like"_s, OptionKind::Text,
          Text::tr("Keeps the product, the roles, the services and the tuning of this plan, for a "
                   "second cluster that shares no data or secret with it"),
          u"PLAN"_s, Completion::file(u"dasplan"_s)},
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
