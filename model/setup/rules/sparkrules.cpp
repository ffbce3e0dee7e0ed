#include "base/plan/sparklinks.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QDir>

#include <algorithm>

namespace das {

namespace {

Fix makeFixForSparkMasterCount(qsizetype count)
{
    return {Text::tr("Use %1").arg(count),
            [count](ClusterPlan &plan) { plan.spark.masterCount = int(count); }};
}

/// Reports a plan with more Spark masters than analyzer nodes. Spark would never start, because it
/// waits until the configured number of masters is running (facts: spark, masters).
void checkTooManySparkMasters(const RuleInput &input, Issues &issues)
{
    const qsizetype analyzerCount = input.plan.nodesWith(Role::Analyzer).size();
    if (analyzerCount > 0 && input.plan.spark.masterCount > analyzerCount)
        issues.add(u"spark/masterCount"_s,
                   Text::tr("More Spark masters than analyzers: %1 for %2")
                       .arg(input.plan.spark.masterCount)
                       .arg(analyzerCount),
                   Text::tr("Spark waits for all its masters, so it would never start."),
                   makeFixForSparkMasterCount(analyzerCount));
}

void checkTooFewSparkMasters(const RuleInput &input, Issues &issues)
{
    checkFormsWithFix(input, issues, [&input](const PlanValue &) {
        return makeFixForSparkMasterCount(
            std::clamp<qsizetype>(input.plan.nodesWith(Role::Analyzer).size(), 1, 2));
    });
}

void checkSingleSparkMaster(const RuleInput &input, Issues &issues)
{
    if (input.plan.spark.masterCount == 1 && input.plan.nodesWith(Role::Analyzer).size() > 1)
        issues.add(u"spark/masterCount"_s, Text::tr("No standby Spark master"),
                   Text::tr("There are enough analyzers for two masters."),
                   makeFixForSparkMasterCount(2));
}

/// The only analyzer whose installation folder differs from the one that most nodes have. Such a
/// folder is probably a typing error.
struct OddAnalyzer {
    qsizetype index = 0;
    QString usualHome;
};

std::optional<OddAnalyzer> findOddAnalyzer(const ClusterPlan &plan)
{
    const auto usual = std::ranges::find_if(plan.nodes, [&plan](const NodePlan &node) {
        return !node.home.isEmpty() &&
               2 * std::ranges::count(plan.nodes, node.home, &NodePlan::home) > plan.nodes.size();
    });
    if (usual == plan.nodes.end())
        return std::nullopt;
    const auto isOdd = [&usual](const NodePlan &node) {
        return node.roles.testFlag(Role::Analyzer) && node.home != usual->home;
    };
    const auto odd = std::ranges::find_if(plan.nodes, isOdd);
    if (std::ranges::count_if(plan.nodes, isOdd) != 1 || odd->wasImported())
        return std::nullopt;
    return OddAnalyzer{odd - plan.nodes.begin(), usual->home};
}

/// Reports analyzer nodes that are installed in different folders while the setting
/// spark/symbolicLink is empty. Spark needs the same path on every analyzer, which a symbolic link
/// to the installation folder provides (facts: spark, settings).
void checkMissingSparkSymlink(const RuleInput &input, Issues &issues)
{
    if (!needsSparkLink(input.plan) || !input.plan.spark.symbolicLink.isEmpty())
        return;
    if (const std::optional<OddAnalyzer> odd = findOddAnalyzer(input.plan))
        issues.add(nodePlanKey(odd->index, "home"_L1),
                   Text::tr("%1 has another installation folder than the other analyzers")
                       .arg(nodeLabel(input.plan, odd->index)),
                   Text::tr("Spark needs one path for all analyzers. If the folder is right, enter "
                            "a symbolic link for Spark."),
                   {Text::tr("Use %1").arg(odd->usualHome), [odd = *odd](ClusterPlan &plan) {
                        if (odd.index < plan.nodes.size())
                            plan.nodes[odd.index].home = odd.usualHome;
                    }});
    else
        issues.add(u"spark/symbolicLink"_s,
                   Text::tr("The installation folders of the analyzers differ"),
                   Text::tr("Spark needs one path for all of them: a symbolic link."),
                   {Text::tr("Use %1").arg(kDefaultSparkLinkPath),
                    [](ClusterPlan &plan) { plan.spark.symbolicLink = kDefaultSparkLinkPath; }});
}

/// Tells the user that extra symbolic links are needed because the analyzer nodes are installed in
/// different folders.
///
/// The analyzer that is elected as Spark's leader passes paths in its own installation folder to
/// all other analyzers. Each analyzer therefore needs links at the other analyzers' installation
/// paths. Only the first affected node is reported.
void checkAnalyzersNeedExtraSymlinks(const RuleInput &input, Issues &issues)
{
    if (input.plan.spark.symbolicLink.isEmpty() && !doAnalyzersShareHost(input.plan))
        return;
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        const QStringList linkPaths = symlinkPathsForSpark(input.plan, node);
        if (node.home.isEmpty() || linkPaths.isEmpty())
            continue;
        issues.add(
            nodePlanKey(i, "home"_L1),
            Text::tr("%1 needs %2 as a link to its installation folder")
                .arg(node.id, linkPaths.first()),
            Text::tr("Spark uses the leading analyzer's folder on all analyzers. A deployment over "
                     "SSH creates such links, and START-HERE.txt has the command."),
            manualFix(
                Text::tr("To need no link, give all analyzers the same installation folder")));
        return;
    }
}

void checkSparkSymlinkIsNotInstallPath(const RuleInput &input, Issues &issues)
{
    const QString link = QDir::cleanPath(input.plan.spark.symbolicLink);
    if (input.plan.spark.symbolicLink.isEmpty() ||
        std::ranges::none_of(input.plan.nodes, [&link](const NodePlan &node) {
            return !node.home.isEmpty() && QDir::cleanPath(node.home) == link;
        }))
        return;
    issues.add(u"spark/symbolicLink"_s, Text::tr("%1 is an installation folder").arg(link),
               Text::tr("The link cannot have the path of its target."),
               {Text::tr("Use %1").arg(kDefaultSparkLinkPath),
                [](ClusterPlan &plan) { plan.spark.symbolicLink = kDefaultSparkLinkPath; }});
}

/// Reports a link that is not used. Analyzers that also share their folder have an error instead.
void checkSparkSymlinkClashOnHost(const RuleInput &input, Issues &issues)
{
    if (!input.plan.spark.symbolicLink.isEmpty() && doAnalyzersShareHost(input.plan) &&
        haveDifferentHomePaths(input.plan.nodesWith(Role::Analyzer)))
        issues.add(
            u"spark/symbolicLink"_s,
            Text::tr("The symbolic link is not used, because analyzers share a host"),
            Text::tr("It can point to only one installation folder."),
            {Text::tr("Remove it"), [](ClusterPlan &plan) { plan.spark.symbolicLink.clear(); }});
}

void checkUnknownSparkCodec(const RuleInput &input, Issues &issues)
{
    const QString &codec = input.plan.spark.compressionCodec;
    const bool isClassName = codec.contains(u'.');
    if (codec.isEmpty() || isClassName ||
        QStringList{u"lzf"_s, u"lz4"_s, u"snappy"_s}.contains(codec, Qt::CaseInsensitive))
        return;
    issues.add(u"spark/compressionCodec"_s, Text::tr("Spark has no codec \"%1\"").arg(codec),
               Text::tr("Spark would fail to start."),
               {Text::tr("Use %1").arg(kRecommendedSparkCodec),
                [](ClusterPlan &plan) { plan.spark.compressionCodec = kRecommendedSparkCodec; }});
}

constexpr Rule kSparkRules[] = {
    {"spark.master-count.too-many", Severity::Error, checkTooManySparkMasters, "spark, masters",
     kBlocksAll},
    {"spark.master-count.too-few", Severity::Error, checkTooFewSparkMasters, "spark, masters",
     kBlocksAll},
    {"spark.master-count.single", Severity::Hint, checkSingleSparkMaster, "spark, masters"},
    {"spark.symbolic-link.not-absolute", Severity::Error, checkForms, "spark, symbolic link",
     kBlocksAll},
    {"spark.symbolic-link.missing", Severity::Error, checkMissingSparkSymlink,
     "spark, symbolic link", kBlocksAll,
     IssueFlag::OnlyForStartedServers | IssueFlag::UnequalFolders},
    {"spark.symbolic-link.is-home", Severity::Error, checkSparkSymlinkIsNotInstallPath,
     "spark, symbolic link", kBlocksAll},
    {"spark.symbolic-link.shared", Severity::Hint, checkSparkSymlinkClashOnHost,
     "spark, symbolic link"},
    {"spark.home.different", Severity::Hint, checkAnalyzersNeedExtraSymlinks,
     "spark, different folders", kBlocksNothing, IssueFlag::UnequalFolders},
    {"spark.codec.unknown", Severity::Error, checkUnknownSparkCodec, "spark, compression",
     kBlocksAll},
};

} // namespace

std::span<const Rule> sparkRules()
{
    return kSparkRules;
}

} // namespace das
