#include "deploy/historytarget.h"

#include "bundle/ansible.h"
#include "review/interactiverun.h"
#include "session/deploymentstate.h"
#include "support/oneline.h"
#include "widgets/plantable.h"

namespace das {

HistoryTarget::HistoryTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session, {u"history"_s, tr("Backups")}),
      m_model(new RowsModel<Row>({{.title = tr("Deployment"), .text = &Row::timeAndAuthor},
                                  {.title = tr("Nodes"), .text = &Row::nodes},
                                  {.title = tr("Changed settings"), .text = &Row::changes}},
                                 this)),
      m_table(newReadOnlyTable(m_model, u"historyTable"_s, tr("Deployments"), {38, 30, 0}, 2)),
      m_tasks(session, page)
{
    connect(m_table, &QAbstractItemView::activated, this, [this](const QModelIndex &index) {
        const Row &row = m_model->rows()[index.row()];
        m_tasks.dialogs().showText(row.timeAndAuthor, row.nodes + u"\n\n"_s + row.changes);
    });
    connect(&session, &PlanSession::planReplaced, this, [this] { m_tasks.cancelAll(); });
}

bool HistoryTarget::canSignIn() const
{
    return m_tasks.canConnect() && checkSshDeploymentSupport(plan());
}

void HistoryTarget::reload()
{
    if (DeploymentState::of(session()).isKnownAsDeployed())
        return start();
    m_tasks.cancelAll();
    showHistory({}, {u"todo"_s, tr("The nodes were not asked yet"),
                     tr("Each node keeps a backup of every deployment. Reading the list connects "
                        "over SSH and changes nothing."),
                     tr("&Read backups")});
}

void HistoryTarget::handleFixButtonClick()
{
    if (m_canUndo)
        emit undoRequested();
    else
        start();
}

void HistoryTarget::start()
{
    m_tasks.cancelAll();
    m_tasks.start([this](ClusterTask &task, const DeploymentInput &work, const NodeAccess &access) {
        const DeploymentResult result = InteractiveRun(m_tasks, task)
                                            .deploy(work, {.kind = DeploymentKind::History,
                                                           .access = access.access,
                                                           .signIn = access.signIn});
        task.postToGuiThread([this, result] { finish(result); });
    });
    showHistory({}, {u"running"_s, tr("Reading the backups")});
}

void HistoryTarget::finish(const DeploymentResult &result)
{
    if (!result.history.isEmpty())
        DeploymentState::of(session()).markAsDeployed();
    if (!result.outcome.isComplete()) {
        DeploymentState::of(session()).forgetPasswords(); // One of them may be mistyped.
        DeployMessage message = messageForOutcome(result.outcome);
        message.fixButtonText = tr("Re&fresh");
        return showHistory(result.history, message);
    }
    if (result.history.isEmpty())
        return showHistory({}, {{},
                                tr("No deployment to undo"),
                                tr("DAS Setup creates a backup before each deployment."),
                                tr("Re&fresh")});
    showHistory(result.history,
                {{},
                 tr("Last deployment: %1").arg(result.history.last().timeAndAuthor()),
                 tr("Before an undo changes anything, it shows what it will do."),
                 tr("&Undo deployment..."),
                 tr("Re&fresh")});
    m_canUndo = true;
}

/// Lists `history` with the newest deployment first.
void HistoryTarget::showHistory(const QList<PastDeployment> &history, const DeployMessage &message)
{
    constexpr qsizetype kMaxNamedNodes = 2;
    QList<Row> rows;
    for (const PastDeployment &deployment : history) {
        QStringList changes;
        for (const SettingChange &setting : deployment.settings)
            changes.append(setting.text());
        rows.prepend({deployment.timeAndAuthor(),
                      joinNamesUpTo(deployment.backups.keys(), kMaxNamedNodes),
                      changes.join(u"; "_s)});
    }
    m_model->setRows(rows);
    m_message = message;
    m_canUndo = false;
    emit changed();
}

} // namespace das
