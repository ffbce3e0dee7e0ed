#include "verify/verifypage.h"

#include "runbook/commandblock.h"
#include "support/fileio.h"
#include "verify/causesview.h"
#include "verify/clusteraccess.h"
#include "verify/clusterlogs.h"
#include "verify/logrows.h"
#include "verify/logssummary.h"
#include "verify/verdicttext.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/emptystate.h"
#include "widgets/plantable.h"

#include <QDragEnterEvent>
#include <QDropEvent>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QMimeData>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

QStringList localFilesOf(const QMimeData &data)
{
    QStringList files;
    for (const QUrl &url : data.urls()) {
        const QString file = url.toLocalFile();
        if (!file.isEmpty() && !file.endsWith(u".dasplan"_s))
            files.append(file);
    }
    return files;
}

/// The node that the path of a log names: "logs/receiver1.log", "receiver1/wso2carbon.log". The
/// name that is nearest to the end counts; empty if there is none.
QString nodeNamedIn(const QString &path, const ClusterPlan &plan)
{
    QString named;
    qsizetype best = -1;
    for (const NodePlan &node : plan.nodes) {
        const QRegularExpression word(
            u"(?<![A-Za-z0-9])%1(?![A-Za-z0-9])"_s.arg(QRegularExpression::escape(node.id)));
        const qsizetype at = node.id.isEmpty() ? -1 : path.lastIndexOf(word);
        const qsizetype end = at < 0 ? -1 : at + node.id.size();
        if (end > best || (end == best && end >= 0 && node.id.size() > named.size())) {
            best = end;
            named = node.id;
        }
    }
    return named;
}

} // namespace

VerifyPage::VerifyPage(PlanSession &session)
    : PlanPage(session, u"verify"_s,
               tr("Verify in the logs that all nodes have joined the cluster.")),
      m_logs(new ClusterLogs(session, this)),
      m_model(new RowsModel<LogRow>(logColumns(), this)),
      m_summary(new LogsSummary),
      m_causes(new CausesView)
{
    setAcceptDrops(true);
    m_copy = newButton(tr("Copy &report"), u"copyReportButton"_s, u"copy"_s);
    m_save = newButton(tr("&Save report..."), u"saveReportButton"_s, u"save"_s);
    for (QPushButton *each : {m_copy, m_save})
        headerButtonLayout()->addWidget(each, 0, Qt::AlignBottom);
    connect(m_copy, &QPushButton::clicked, this,
            [this] { copyAndSay(reportOf(m_logs->verdicts()), m_copy); });
    connect(m_save, &QPushButton::clicked, this, &VerifyPage::saveReport);
    body()->addWidget(m_summary);
    m_access = newClusterAccess(session);
    body()->addWidget(m_access);
    body()->addWidget(m_causes);
    addTable();
    addLogChoice();
    connect(m_summary->lookAgainButton(), &QPushButton::clicked, m_logs, &ClusterLogs::follow);
    connect(m_causes, &CausesView::stepRequested, this, &VerifyPage::stepRequested);
    connect(m_logs, &ClusterLogs::changed, this, &VerifyPage::refresh);
    connect(m_logs, &ClusterLogs::progressed, this, &VerifyPage::refreshSummary);
    refresh();
}

VerifyPage::~VerifyPage()
{
    // its last signals would reach a page that is half gone
    m_table->selectionModel()->disconnect(this);
    m_logs->disconnect(this);
}

StepStatus VerifyPage::status() const
{
    const ClusterHeadline state = clusterStateOf(plan(), *m_logs);
    return {.summary = state.summary, .state = state.state};
}

QString VerifyPage::helpText() const
{
    return tr("Start the nodes as described in the runbook. This page reads wso2carbon.log in each "
              "installation folder and updates while it is open. If nodes run on other hosts, copy "
              "their logs to this computer. Then select a node and press Space to choose its log, "
              "or drop the files on the table. Add the logs of all nodes: each log lists only the "
              "members that joined later. You can close DAS Setup at any time.") +
           u"\n\n"_s +
           tr("After a deployment over SSH, DAS Setup copies the logs from the nodes. Refresh "
              "copies them again.");
}

bool VerifyPage::goToNextItem(bool forward)
{
    if (!m_causes->focusNext(forward))
        m_summary->lookAgainButton()->setFocus(Qt::ShortcutFocusReason);
    return true;
}

void VerifyPage::load(const ClusterPlan & /*plan*/)
{
    if (isVisible())
        m_logs->follow();
    refresh();
}

void VerifyPage::showEvent(QShowEvent *event)
{
    PlanPage::showEvent(event);
    if (m_logs->isFollowing())
        return;
    m_logs->follow();
    QMetaObject::invokeMethod(
        this, [this] { goToNextItem(true); }, Qt::QueuedConnection);
}

void VerifyPage::hideEvent(QHideEvent *event)
{
    PlanPage::hideEvent(event);
    // QWizard hides its page for a moment when it gets another one.
    QMetaObject::invokeMethod(
        this,
        [this] {
            if (!isVisible())
                m_logs->stop();
        },
        Qt::QueuedConnection);
}

void VerifyPage::dragEnterEvent(QDragEnterEvent *event)
{
    if (!plan().nodes.isEmpty() && !localFilesOf(*event->mimeData()).isEmpty())
        event->acceptProposedAction();
}

void VerifyPage::dropEvent(QDropEvent *event)
{
    const QPoint at = m_table->viewport()->mapFrom(this, event->position().toPoint());
    const QModelIndex cell =
        m_table->viewport()->rect().contains(at) ? m_table->indexAt(at) : QModelIndex();
    event->acceptProposedAction();
    takeLogs(localFilesOf(*event->mimeData()),
             cell.isValid() ? m_model->rows()[cell.row()].node : QString());
}

void VerifyPage::addTable()
{
    m_table = newReadOnlyTable(m_model, u"logsTable"_s, tr("Nodes and their logs"), {18, 24, 14, 0},
                               LogSaysColumn);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_noNodes = new EmptyState(u"server"_s, tr("No nodes"),
                               tr("Add nodes, deploy them and start them."), m_table->viewport());
    QPushButton *add = newButton(tr("Add &nodes"), u"goButton"_s);
    connect(add, &QPushButton::clicked, this, [this] { emit stepRequested(u"nodes"_s); });
    m_noNodes->buttons()->addWidget(add);
    body()->addWidget(m_table, 1);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &VerifyPage::refreshLogChoice);
    connect(m_table, &PlanTable::spaceKeyPressed, this, [this] {
        m_table->selectRow(m_table->currentIndex().row());
        chooseLog();
    });
    connect(m_table, &PlanTable::removeRequested, this, &VerifyPage::forgetLog);
}

/// Below the table: the log of the selected node.
void VerifyPage::addLogChoice()
{
    auto *row = newLayout<QHBoxLayout>();
    m_log = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_log->setObjectName(u"logLabel"_s);
    row->addWidget(m_log, 1);
    row->addStretch();
    m_forget = newButton(tr("Use defau&lt log"), u"homeLogButton"_s);
    m_choose = newButton(tr("C&hoose log..."), u"chooseLogButton"_s, u"file"_s);
    for (QPushButton *each : {m_forget, m_choose})
        row->addWidget(each);
    connect(m_forget, &QPushButton::clicked, this, &VerifyPage::forgetLog);
    connect(m_choose, &QPushButton::clicked, this, &VerifyPage::chooseLog);
    body()->addLayout(row);
}

void VerifyPage::refresh()
{
    refreshSummary();
    m_noNodes->setVisible(plan().nodes.isEmpty());
    for (QPushButton *each : {m_copy, m_save})
        each->setEnabled(!m_logs->isUnread());
    m_causes->setCauses(startedNodes(plan(), *m_logs) == 0 ? QList<Cause>() : m_logs->causes());
    refreshLogChoice();
}

void VerifyPage::refreshSummary()
{
    const ClusterHeadline cluster = clusterStateOf(plan(), *m_logs);
    m_summary->showState(cluster);
    m_access->setVisible(session().profile() != nullptr && (cluster.state == StepState::Complete ||
                                                            cluster.state == StepState::Warning));
    m_summary->showProgress(m_logs->isReading() ? m_logs->progress() : -1);
    const QString node = selectedNode();
    m_model->setRows(logRows(plan(), *m_logs));
    select(node); // which may have another place now
    if (const StepStatus now = status(); now != m_status) {
        m_status = now;
        emit statusChanged();
    }
}

void VerifyPage::refreshLogChoice()
{
    const QString node = selectedNode();
    const auto row = std::ranges::find(m_model->rows(), node, &LogRow::node);
    m_log->setText(row == m_model->rows().end() ? tr("Select a node to choose its log.")
                   : row->file.isEmpty()        ? tr("%1 has no log.").arg(node)
                                                : row->file);
    m_choose->setEnabled(!node.isEmpty());
    m_choose->setToolTip(node.isEmpty() ? tr("Select a node first") : QString());
    m_forget->setVisible(m_logs->isChosen(node));
}

QString VerifyPage::selectedNode() const
{
    const QModelIndexList rows = m_table->selectionModel()->selectedRows();
    return rows.isEmpty() ? QString() : m_model->rows().value(rows.first().row()).node;
}

void VerifyPage::select(const QString &node)
{
    const auto row = std::ranges::find(m_model->rows(), node, &LogRow::node);
    if (!node.isEmpty() && node != selectedNode() && row != m_model->rows().end())
        m_table->selectRow(static_cast<int>(row - m_model->rows().begin()));
}

void VerifyPage::chooseLog()
{
    const QString node = selectedNode();
    if (node.isEmpty())
        return;
    dialogs().openFile(tr("The log of %1").arg(node),
                       tr("Logs (wso2carbon.log* *.log);;All files (*)"), u"logs"_s,
                       [this, node](const QString &path) { takeLogs({path}, node); });
}

void VerifyPage::forgetLog()
{
    takeLogs({QString()}, selectedNode());
}

void VerifyPage::takeLogs(const QStringList &files, const QString &node)
{
    QStringList unknown;
    for (const QString &file : files) {
        const bool isMeant = files.size() == 1 && !node.isEmpty();
        const QString owner = isMeant ? node : nodeNamedIn(file, plan());
        if (owner.isEmpty())
            unknown.append(file);
        else
            m_logs->choose(owner, file);
    }
    refresh();
    if (!unknown.isEmpty())
        dialogs().showText(
            tr("Which node does this log belong to?"),
            tr("%1\n\nDrop the log on the row of its node.").arg(unknown.join(u'\n')));
}

void VerifyPage::saveReport()
{
    dialogs().saveFile(tr("Save the report"), tr("Text (*.txt)"), u"reports"_s, u"verify.txt"_s,
                       [this](const QString &path) {
                           const Result<> written = writeFile(
                               path, reportOf(m_logs->verdicts()).toUtf8(), kPublicFileMode);
                           if (!written)
                               dialogs().showError(tr("The report was not saved"), written.error());
                       });
}

} // namespace das
