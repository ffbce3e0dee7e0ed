#include "setup/review/reviewexport.h"

#include "base/plan/storedplan.h"
#include "base/support/languages.h"
#include "setup/output/reviewpage.h"
#include "setup/review/bundlereview.h"
#include "setup/review/earlierbundles.h"
#include "setup/rules/inspection.h"

#include <QFileInfo>
#include <QSysInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the change from `earlier` to `plan` as far as the two plans show it.
ClusterChange changeBetweenPlans(const ClusterPlan &plan,
                                 const std::optional<PastDeployment> &earlier)
{
    ClusterChange change = changeOfPlanAlone(plan);
    change.earlierPlan = earlier ? earlier->plan : std::nullopt;
    change.isUnknown = !change.earlierPlan && plan.cluster.exists;
    for (const NodePlan &node : plan.nodes) {
        const bool isInstalled = change.earlierPlan
                                     ? findSameNode(*change.earlierPlan, node) != nullptr
                                     : change.isUnknown;
        if (isInstalled && change.newNodes.removeOne(node.id)) {
            change.installedNodes.append(node.id);
            change.changedNodes.append(node.id);
        }
    }
    if (change.earlierPlan)
        change.changesTimeZone = change.earlierPlan->cluster.timeZone != plan.cluster.timeZone;
    return change;
}

/// Sets the changes of `details`, and says what they could not take into account.
void findChanges(const DeploymentInput &input, const EarlierBundles &earlier,
                 ReviewPageDetails &details)
{
    QList<ClusterChange> &changes = details.handover.changes;
    const bool hasFilesToCompare = earlier.newest || mayBeImported(input.plan);
    if (const Result<BundleReview> review =
            hasFilesToCompare ? reviewBundles(input, {}) : fail({})) {
        changes = review->changes;
        if (!review->missingPasswords.names.isEmpty() && !changes.last().isFirstInstallation())
            details.unknowns.append(
                u"The page was made without the passwords, so it cannot tell whether the change includes a new one."_s);
        return;
    }
    changes = {changeBetweenPlans(input.plan, earlier.newest)};
    if (changes.last().earlierPlan)
        details.unknowns.append(
            u"Without the product pack, the jars or the key, only the two plans were compared. It is not known whether a password, the key or a jar changes, and the steps assume that every node restarts."_s);
}

} // namespace

Result<QByteArray> exportReview(const ReviewExportRequest &request)
{
    const DeploymentInput &input = request.input;
    if (const Result<> valid = refuseErrors(input, PlanUse::Operation); !valid)
        return std::unexpected(valid.error());
    const EnglishTextScope english;
    const PlanInspection inspection = inspectPlan(input);
    ReviewPageDetails details{.author = QFileInfo(u"/proc/self"_s).owner() + u'@' +
                                        QSysInfo::machineHostName(),
                              .time = QDateTime::currentDateTimeUtc(),
                              .handover = request.handover,
                              .linesOfRun = request.linesOfRun,
                              .issues = inspection.issues,
                              .keystore = inspection.files.keystore};
    const auto isAboutMissingFile = [](const Issue &issue) {
        return issue.flags.testAnyFlags(IssueFlag::UnreadableFile | IssueFlag::UnreadableJar |
                                        IssueFlag::MissingKeystore);
    };
    if (details.issues.removeIf(isAboutMissingFile) > 0 || !inspection.files.source)
        details.unknowns.append(
            u"The product pack, a jar or the keystore could not be read on the author's computer, so its issues are not known."_s);
    if (details.handover.changes.isEmpty() && details.linesOfRun.isEmpty()) {
        const Result<EarlierBundles> earlier = readEarlierBundles(input, {});
        if (!earlier)
            return std::unexpected(earlier.error());
        findChanges(input, *earlier, details);
    }
    if (!details.handover.changes.isEmpty() && !input.reason.isEmpty())
        details.handover.changes.last().reason = input.reason;
    return reviewPage(*input.profile, input.plan, details);
}

} // namespace das
