#include "setup/deploy/deploytarget.h"

#include "frame/session/connectiontests.h"
#include "setup/changes/changetexts.h"
#include "setup/changes/interactiverun.h"
#include "setup/changes/plannedchanges.h"
#include "setup/changes/reviewview.h"
#include "setup/deploy/deploypage.h"
#include "setup/run/outcome.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

QList<CheckRow> rowsForHandover(const ClusterPlan &plan, const RemainingWork &work,
                                const QDir &clusterFolder,
                                const std::function<QString(const NodePlan &)> &pathOfNode)
{
    const auto chipOfNode = [&](const QString &id) {
        const NodePlan &node = *plan.node(id);
        return Chip{id, node.roles, pathOfNode(node)};
    };
    QList<CheckRow> rows;
    for (const HandoverStep &step : handoverSteps(plan, work)) {
        CheckRow row{u"step%1"_s.arg(rows.size()),
                     step.isDone() ? State::Passed : State::NotChecked, step.title, step.task};
        for (const QString &name : step.clusterFiles)
            row.chips.append({.text = name, .path = clusterFolder.filePath(name)});
        for (const QString &id : step.nodes.size() < plan.nodes.size() ? step.nodes : QStringList())
            row.chips.append(chipOfNode(id));
        for (const QStringList &group : step.startOrder) {
            for (const QString &id : group) {
                row.chips.append(chipOfNode(id));
                row.chips.last().followsArrow = id == group.first() && row.chips.size() > 1;
            }
        }
        row.hasChipsBelow = !step.startOrder.isEmpty();
        rows.append(row);
    }
    return rows;
}

QList<CheckRow> rowsForTakingBack(const Pause &pause)
{
    QList<CheckRow> rows{
        {u"undo"_s, State::NotChecked, DeployTarget::tr("Undo the change on each node"),
         DeployTarget::tr("UPDATE.txt has the command under \"TO TAKE THE CHANGE BACK\". The nodes "
                          "then restart as they did for the change.")},
        {u"plan"_s, State::NotChecked, DeployTarget::tr("Restore the values in the plan"),
         DeployTarget::tr("Otherwise the next deployment brings the change back.")}};
    for (const PauseTask &task : pause.tasksOfUndo())
        rows.insert(rows.size() - 1,
                    {.id = u"undo%1"_s.arg(rows.size()), .title = task.title, .detail = task.task});
    return rows;
}

} // namespace

DeployResult resultForOutcome(const Outcome &outcome)
{
    DeployResult result{.headline = outcome.headline,
                        .summary = outcome.details.join(u'\n'),
                        .hasFailed = outcome.severity == Outcome::Severity::Error};
    if (!outcome.cause.isEmpty())
        result.problems = {{u"cause"_s, State::Error, outcome.cause}};
    return result;
}

StepStatus statusWithProblems(const StepStatus &status, const QList<CheckRow> &problems)
{
    const IssueCounts counts{.errors = std::ranges::count(problems, State::Error, &CheckRow::state),
                             .warnings =
                                 std::ranges::count(problems, State::Warning, &CheckRow::state)};
    if (counts.errors + counts.warnings == 0)
        return status;
    return {.summary = errorAndWarningCountText(counts),
            .state = counts.errors > 0 ? State::Error : State::Warning};
}

DeployTarget::DeployTarget(DeployPage &page, PlanSession &session,
                           DeployMethodDescription methodDescription)
    : QObject(&page),
      m_page(page),
      m_session(session),
      m_methodDescription(std::move(methodDescription))
{
}

const Issue *DeployTarget::blockingError() const
{
    const QList<Issue> &issues = m_session.issues().ofRules();
    const auto error = std::ranges::find_if(
        issues, [this](const Issue &issue) { return issue.blocks(m_methodDescription.use); });
    return error == issues.end() ? nullptr : &*error;
}

PlanPage &DeployTarget::page() const
{
    return m_page;
}

PlannedChanges &DeployTarget::changes() const
{
    return m_page.plannedChanges();
}

ComparisonState DeployTarget::comparison() const
{
    if (changes().state() == PlannedChanges::State::Ready)
        return {&changes().review(), &changes().diffs()};
    return {.isRunning = changes().state() != PlannedChanges::State::NotPossible};
}

bool DeployTarget::wasLastUsed() const
{
    return rememberedLastOutput(m_session.filePath()) == m_methodDescription.output;
}

QString DeployTarget::titleUnlessUpToDate(const QString &question) const
{
    const Review *review = comparison().review;
    const bool isUpToDate = review != nullptr && hasDeployedNodes(*review) &&
                            !review->filesByNode.isEmpty() && !review->hasChanges();
    return isUpToDate ? pendingChangesHeadline(*review) : question;
}

QString DeployTarget::subtitle(bool /*describesChange*/) const
{
    const Review *review = comparison().review;
    if (review == nullptr || !hasDeployedNodes(*review))
        return {};
    if (review->isFilesOnly)
        return review->describeBaselines();
    return tr("Compared with the nodes at %1.")
        .arg(review->observedAt.toLocalTime().toString(u"HH:mm"_s));
}

QStringList DeployTarget::missingPasswords() const
{
    return changes().state() == PlannedChanges::State::NotPossible
               ? missingRequiredPasswordNames(plan(), m_session.passwords().all())
               : namesOf(changes().review().passwords, Password::State::Missing);
}

void DeployTarget::checkAgain()
{
    changes().invalidate();
}

bool DeployTarget::needsKeystore() const
{
    return !contactsHosts() && hasKeystoreFile(plan()) &&
           changes().state() == PlannedChanges::State::NotPossible &&
           (lacksProductPack() || changes().error().where == "security/keystore"_L1);
}

QList<CheckRow> DeployTarget::rowsForUncontactedHosts() const
{
    QList<CheckRow> rows;
    for (DeployTarget *method : m_page.deployMethods())
        method->addLastHostCheck(rows);
    return rows;
}

CheckRow DeployTarget::rowForImpossibleComparison(const QString &title) const
{
    CheckRow row{kComparisonRowId, State::Error, title, changes().error().text()};
    if (const QString step = changes().stepIdForFixingError(); !step.isEmpty())
        row.actions.append({tr("Go to %1").arg(stepTitle(step)), u"goToStepButton"_s,
                            [this, step] { emit m_page.stepRequested(step); }});
    return row;
}

Readiness DeployTarget::readiness() const
{
    Readiness readiness = m_session.connectionTests().readiness(packs());
    if (const Review *review = comparison().review;
        review != nullptr && (review->isFilesOnly || review->stopsAllServers))
        readiness.expectRefusals(review->changedPasswordNames);
    return readiness;
}

std::optional<RemainingWork> DeployTarget::plannedWork() const
{
    std::optional<RunbookDetails> details =
        comparison().review == nullptr ? std::nullopt : plannedHandover();
    if (!details || details->changes.isEmpty() || details->changes.last().isFirstInstallation())
        return std::nullopt;
    details->readiness = readiness();
    return remainingWork(*m_session.profile(), plan(), *details);
}

void DeployTarget::addHandover(DeployResult &result, const RemainingWork &work,
                               const QString &runbookPath,
                               const std::function<QString(const NodePlan &)> &pathOfNode) const
{
    const auto rowsOfWork = [&](const RemainingWork &shown) {
        return rowsForHandover(plan(), shown, QFileInfo(runbookPath).dir(), pathOfNode);
    };
    result.steps = rowsOfWork(work);
    if (const RemainingWork first =
            remainingWork(*m_session.profile(), plan(), {work.delivery, work.readiness});
        !work.isNewCluster() && first.isNewCluster())
        result.foldedSteps.append({tr("The nodes are not installed yet"), rowsOfWork(first)});
    if (!work.isNewCluster())
        result.foldedSteps.append(
            {tr("How to take this change back"), rowsForTakingBack(work.pause)});
    result.changes = work.change.describe();
    result.stepsHeading = work.heading();
    if (const QString note = work.earlierStepsNote(); !note.isEmpty())
        result.summary += u' ' + note;
    result.isFirstDeployment = work.isNewCluster();
    result.secondaryAction = {tr("Open &runbook"), u"openRunbookButton"_s,
                              [this, runbookPath] { m_page.dialogs().openInBrowser(runbookPath); }};
}

QString DeployTarget::stopButtonToolTip() const
{
    return tr("If you stop, no incomplete files remain.");
}

} // namespace das
