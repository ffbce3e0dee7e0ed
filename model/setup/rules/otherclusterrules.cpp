#include "base/pack/jardownloads.h"
#include "base/support/text.h"
#include "setup/keys/keypair.h"
#include "setup/rules/claims.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <algorithm>

namespace das {

namespace {

struct ClaimTexts {
    QString message; ///< %1 is the other plan's file, and %2 the name of what is shared.
    QString consequence;
    QString remedy;
};

/// A copy of a plan file also has secrets and records that no rule can compare.
QString adviceForCopy()
{
    return Text::tr("If this plan is a copy for a new cluster, delete it instead, because it also "
                    "keeps the other one's passwords. Then click New cluster like this one, or use "
                    "the option --like of the command sample");
}

ClaimTexts textsOfClaim(Claim::Kind kind)
{
    switch (kind) {
    case Claim::Kind::Database:
        return {.message = Text::tr("Another cluster, %1, has the database %2 too"),
                .consequence =
                    Text::tr("Each cluster would read and change the data of the other."),
                .remedy = Text::tr("Enter another name for this database")};
    case Claim::Kind::UserDatabase:
        return {.message = Text::tr("Another cluster, %1, has the user database %2 too"),
                .consequence = Text::tr("Both clusters have the same users, and the administrator "
                                        "password of the one that starts first."),
                .remedy = Text::tr("Unless you intend that, enter another name for this database")};
    case Claim::Kind::HBase:
        return {.message = Text::tr("Another cluster, %1, has the HBase of %2 too"),
                .consequence = Text::tr(
                    "The names of the tables are fixed, so the events of both clusters would mix."),
                .remedy = Text::tr("Enter another HBase, or store the events in a database")};
    case Claim::Kind::Hdfs:
        return {.message = Text::tr("Another cluster, %1, has the file system %2 too"),
                .consequence =
                    Text::tr("Both clusters would write their search index into the same folder."),
                .remedy = Text::tr("Enter another HDFS, or store the events in a database")};
    case Claim::Kind::Repository:
        return {.message = Text::tr("Another cluster, %1, has the Subversion folder %2 too"),
                .consequence = Text::tr("Each cluster would run the artifacts of the other."),
                .remedy = Text::tr("Enter another folder of the repository")};
    case Claim::Kind::Domain:
        return {.message = Text::tr("Another cluster, %1, has the domain %2 too"),
                .consequence = Text::tr(
                    "The nodes and the bundles of the two clusters could be taken for each other."),
                .remedy = Text::tr("Enter another cluster domain") + u". "_s + adviceForCopy()};
    case Claim::Kind::Keystore:
        return {.message = Text::tr("Another cluster, %1, has the keystore %2 too"),
                .consequence =
                    Text::tr("Whoever has a node of one cluster could impersonate the other."),
                .remedy = newKeyPairAdvice() + u". "_s + adviceForCopy()};
    case Claim::Kind::Folder:
        break;
    }
    return {.message = Text::tr("Another cluster, %1, has the folder %2 too"),
            .consequence = Text::tr("A deployment would replace that node of the other cluster."),
            .remedy = Text::tr("Enter another address or another folder")};
}

/// Reports the shared claims that satisfy `isReported`. Each plan key is reported once.
void reportSharedClaims(const RuleInput &input, Issues &issues, bool (*isReported)(Claim::Kind))
{
    if (input.packs.otherPlans.isEmpty() || hasOnlySampleNodes(input.plan))
        return;
    ClusterPlan plan = input.plan;
    if (hasKeystoreFile(plan))
        plan.security.keystore = input.realPath(plan.security.keystore);
    for (NodePlan &node : plan.nodes)
        node.localFolder = input.realPath(node.localFolder);
    QSet<QString> reportedKeys;
    for (const OtherCluster &other : input.packs.otherPlans) {
        if (hasOnlySampleNodes(other.plan) || !areDifferentClusters(plan, other.plan))
            continue;
        for (const Claim &claim : findSharedClaims(plan, other.plan)) {
            if (!isReported(claim.kind) || reportedKeys.contains(claim.planKey))
                continue;
            reportedKeys.insert(claim.planKey);
            const ClaimTexts texts = textsOfClaim(claim.kind);
            const QString name = other.plan.name.isEmpty() || other.plan.name == plan.name
                                     ? other.planFile.section(u'/', -1)
                                     : other.plan.name;
            issues.add(claim.planKey, texts.message.arg(name, claim.name),
                       texts.consequence + u' ' +
                           Text::tr("The other plan is %1.").arg(other.planFile),
                       manualFix(texts.remedy));
        }
    }
}

/// A cluster that exists must be able to take its next change, so it only gets a warning.
template <bool isForExistingCluster>
void checkSharingWithOtherClusters(const RuleInput &input, Issues &issues)
{
    const bool exists =
        input.plan.cluster.exists || std::ranges::any_of(input.plan.nodes, &NodePlan::wasImported);
    if (exists == isForExistingCluster)
        reportSharedClaims(input, issues,
                           [](Claim::Kind kind) { return kind != Claim::Kind::UserDatabase; });
}

void checkUsersOfOtherClusters(const RuleInput &input, Issues &issues)
{
    reportSharedClaims(input, issues,
                       [](Claim::Kind kind) { return kind == Claim::Kind::UserDatabase; });
}

constexpr Rule kOtherClusterRules[] = {
    {.id = "other-cluster.shared",
     .severity = Severity::Error,
     .check = checkSharingWithOtherClusters<false>,
     .documentationSection = "clustering, two clusters",
     .blockedUses = kBlocksWriting,
     .flags = IssueFlag::AboutFiles},
    {.id = "other-cluster.shared-in-use",
     .severity = Severity::Warning,
     .check = checkSharingWithOtherClusters<true>,
     .documentationSection = "clustering, two clusters",
     .flags = IssueFlag::AboutFiles},
    {.id = "other-cluster.users",
     .severity = Severity::Warning,
     .check = checkUsersOfOtherClusters,
     .documentationSection = "clustering, two clusters",
     .flags = IssueFlag::AboutFiles},
};

} // namespace

std::span<const Rule> otherClusterRules()
{
    return kOtherClusterRules;
}

} // namespace das
