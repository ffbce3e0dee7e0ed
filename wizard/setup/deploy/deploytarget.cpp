#include "setup/deploy/deploytarget.h"

#include "base/pack/jardownloads.h"
#include "frame/widgets/controls.h"
#include "operate/ssh/hostcheckrows.h"
#include "operate/ssh/nodecheck.h"
#include "setup/review/plannedchanges.h"
#include "setup/run/outcome.h"

#include <QDir>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QtConcurrentRun>

namespace das {

DeployResult resultForOutcome(const Outcome &outcome)
{
    DeployResult result{.headline = outcome.headline,
                        .summary = outcome.details.join(u'\n'),
                        .hasFailed = outcome.severity == Outcome::Severity::Error};
    if (!outcome.cause.isEmpty())
        result.problems = {{u"cause"_s, CheckRow::State::Error, outcome.cause}};
    return result;
}

QWidget *newFolderFieldRow(const QString &name, QLineEdit *field, QWidget *chooseButton)
{
    field->setAccessibleName(name);
    field->setPlaceholderText(name);
    field->setMinimumWidth(Grid(field).chars(22));
    auto *widget = new QWidget;
    auto *row = newLayout<QHBoxLayout>(widget);
    row->addWidget(field, 1);
    row->addWidget(chooseButton);
    return widget;
}

DeployTarget::DeployTarget(PlanPage &page, PlanSession &session,
                           DeployMethodDescription methodDescription)
    : QObject(&page),
      m_page(page),
      m_session(session),
      m_methodDescription(std::move(methodDescription))
{
    connect(&m_writeWatcher, &QFutureWatcherBase::progressValueChanged, this,
            &DeployTarget::progressChanged);
    connect(&m_writeWatcher, &QFutureWatcherBase::finished, this,
            [this] { finishWriting(m_writeWatcher.result()); });
}

DeployTarget::~DeployTarget()
{
    *m_isStopRequested = true;
}

void DeployTarget::startWriting(const WriteFunction &work)
{
    m_writeWatcher.setFuture(
        QtConcurrent::run([total = count(), work, isStopped = resetStopAndCreateCancelCheck()](
                              QPromise<Result<QStringList>> &promise) {
            promise.setProgressRange(0, total);
            promise.addResult(work([&](int completedCount) {
                promise.setProgressValue(completedCount);
                return !isStopped();
            }));
        }));
}

CancelCheck DeployTarget::resetStopAndCreateCancelCheck()
{
    m_isStopRequested = std::make_shared<std::atomic_bool>(false);
    return [isRequested = m_isStopRequested] { return isRequested->load(); };
}

PlannedChanges &DeployTarget::changes() const
{
    return PlannedChanges::of(m_session);
}

QStringList DeployTarget::missingPasswords() const
{
    return changes().state() == PlannedChanges::State::NotPossible
               ? missingRequiredPasswordNames(plan(), m_session.secrets())
               : changes().review().passwords.missingNames;
}

void DeployTarget::checkAgain()
{
    changes().invalidate();
}

QList<CheckRow> DeployTarget::rowsForUncontactedHosts(const QString &advice) const
{
    if (hasOnlySampleNodes(plan()))
        return {};
    NodeCheck &check = NodeCheck::of(m_session, m_page);
    // The issues of an earlier check may still exist, but its successes are not recent.
    QList<CheckRow> rows = hostCheckRows(check, m_page);
    rows.removeIf([](const CheckRow &row) { return !row.isProblem(); });
    const QString title =
        std::ranges::any_of(check.hosts(), &CheckedHost::isChecked)
            ? tr("The hosts were last checked at %1").arg(check.checkedAt().toString(u"HH:mm"_s))
            : tr("The hosts were not checked");
    return rows << CheckRow{u"hosts"_s, CheckRow::State::NotChecked, title, advice};
}

CheckRow DeployTarget::rowForImpossibleComparison(const QString &title) const
{
    CheckRow row{u"comparison"_s, CheckRow::State::Error, title, changes().error().text()};
    if (const QString step = changes().stepIdForFixingError(); !step.isEmpty())
        row.actions.append({tr("Go to %1").arg(stepTitle(step)), u"goToStepButton"_s,
                            [this, step] { emit m_page.stepRequested(step); }});
    return row;
}

void DeployTarget::addHandover(DeployResult &result, const RemainingWork &work,
                               const QString &runbookPath,
                               const std::function<Chip(const NodePlan &)> &chipOfNode) const
{
    const QDir clusterFolder = QFileInfo(runbookPath).dir();
    for (const HandoverStep &step : handoverSteps(plan(), work)) {
        CheckRow row{u"step%1"_s.arg(result.steps.size()),
                     step.isDone() ? CheckRow::State::Passed : CheckRow::State::NotChecked,
                     step.recipient, step.task};
        for (const QString &name : step.clusterFiles)
            row.chips.append({.text = name, .path = clusterFolder.filePath(name)});
        for (const QString &id : step.nodes)
            row.chips.append(chipOfNode(*plan().node(id)));
        result.steps.append(row);
    }
    result.stepsHeading = tr("Who gets what, in this order");
    result.isFirstDeployment = work.isNewCluster;
    result.secondaryAction = {tr("Open &runbook"), u"openRunbookButton"_s,
                              [this, runbookPath] { m_page.dialogs().openInBrowser(runbookPath); }};
}

QString DeployTarget::stopButtonToolTip() const
{
    return tr("If you stop, no incomplete files remain.");
}

} // namespace das
