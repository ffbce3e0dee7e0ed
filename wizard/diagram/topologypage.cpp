#include "diagram/topologypage.h"

#include "connections/connectionrows.h"
#include "connections/connectionstatus.h"
#include "diagram/diagramscene.h"
#include "diagram/diagramtoolbar.h"
#include "diagram/diagramview.h"
#include "diagram/topologytableview.h"
#include "plan/databases.h"
#include "probe/probestate.h"
#include "profile/ports.h"
#include "support/fileio.h"
#include "topology/portsummary.h"
#include "topology/services.h"
#include "topology/topologylayout.h"
#include "widgets/controls.h"

#include <QApplication>
#include <QDir>
#include <QFileInfo>
#include <QFutureWatcher>
#include <QLocale>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

namespace {

/// The position of the node that the row shows; -1 for a service.
qsizetype nodeIndexOf(const TopologyRow &row)
{
    if (!row.where.startsWith("nodes/"_L1))
        return -1;
    return row.where.section(u'/', 1, 1).toInt();
}

} // namespace

TopologyPage::TopologyPage(PlanSession &session)
    : PlanPage(session, u"topology"_s, tr("Review the cluster before you deploy it.")),
      m_tests(ConnectionTests::of(session)),
      m_view(new DiagramView),
      m_tools(new DiagramToolBar(*m_view)),
      m_views(new QStackedWidget),
      m_table(new TopologyTableView),
      m_panel(new SelectionPanel)
{
    m_view->setObjectName(u"topologyView"_s);
    m_table->setObjectName(u"topologyTable"_s);
    m_views->addWidget(m_view);
    m_views->addWidget(m_table);
    auto *stack = new QVBoxLayout; // the tabs sit on the view
    stack->setSpacing(0);
    stack->addWidget(m_tools);
    stack->addWidget(m_views, 1);
    body()->addLayout(stack, 1);
    body()->addWidget(m_panel);
    connect(&m_view->boxes(), &DiagramScene::selectedBoxChanged, this, &TopologyPage::select);
    connect(&m_view->boxes(), &DiagramScene::boxActivated, this, &TopologyPage::goTo);
    connect(m_table, &TopologyTableView::selectedBoxChanged, this, &TopologyPage::select);
    connect(m_table, &TopologyTableView::boxActivated, this, &TopologyPage::goTo);
    connect(m_panel, &SelectionPanel::goToFieldRequested, this, [this] { goTo(m_selected); });
    connect(m_panel, &SelectionPanel::fixRequested, this, &TopologyPage::fixSelected);
    connect(m_tools, &DiagramToolBar::testAllRequested, this, &TopologyPage::testOrStop);
    connect(m_tools, &DiagramToolBar::viewChosen, m_views, &QStackedWidget::setCurrentIndex);
    connect(m_tools, &DiagramToolBar::exportRequested, this, &TopologyPage::exportTo);
    connect(&m_tests, &ConnectionTests::changed, this, [this] {
        if (isVisible())
            reload();
    });
}

StepStatus TopologyPage::status() const
{
    const auto nodes = static_cast<int>(plan().nodes.size());
    return statusWithPendingTests({.summary = tr("%n nodes", nullptr, nodes) + u", "_s +
                                              tr("%n services", nullptr, serviceCount())},
                                  m_tests.counts());
}

int TopologyPage::serviceCount() const
{
    return static_cast<int>(topologyServices(plan(), session().profile(), {}).size());
}

QString TopologyPage::helpText() const
{
    return tr("The drawing shows the plan. Coloured boxes have issues: select a box to see them "
              "below. To change its values, press Enter or double-click. Arrow keys move between "
              "boxes, Ctrl+wheel zooms, F fits the drawing to the window. The Table tab shows the "
              "same data as text. Test all tests the connections to all services and changes "
              "nothing. Export creates an SVG or PNG picture, or an HTML report.");
}

void TopologyPage::testConnections()
{
    const QStringList missing = m_tests.missingPasswordNames();
    m_tests.start();
    const bool isAsked = m_tests.counts().runningCount == 0 && !missing.isEmpty();
    if (isAsked) // there was nothing else to test
        emit goToFieldRequested(planKeyForPassword(missing.first()));
}

void TopologyPage::focusConnectionTestButton()
{
    m_tools->focusTestAll();
}

void TopologyPage::load(const ClusterPlan &plan)
{
    const ProductProfile *profile = session().profile();
    m_state = applyProbeReports(topologyState(plan, session().issues()), plan, m_tests.reports());
    m_rows = topologyTable(plan, profile, m_state);
    m_view->setDiagram(layoutTopology(plan, profile, m_state));
    m_table->setRows(m_rows);
    showSelection();
    showTests();
}

void TopologyPage::testOrStop()
{
    if (m_tests.counts().runningCount > 0)
        m_tests.stop();
    else
        testConnections();
}

void TopologyPage::showTests()
{
    const ConnectionTestCounts counts = m_tests.counts();
    m_tools->showTests(counts.runningCount > 0, counts.targetCount > 0, testsText(counts));
}

QString TopologyPage::testsText(const ConnectionTestCounts &counts) const
{
    QString text = progressText(counts, counts.targetCount - counts.runningCount,
                                counts.targetCount, tr("Nothing was changed."));
    if (const int services = serviceCount(); text.isEmpty() && counts.notPassedCount > services)
        return tr("%1 to %2")
            .arg(tr("%n connections", nullptr, counts.notPassedCount),
                 tr("%n services", nullptr, services));
    const QString left = serviceTitlesForPasswords(plan(), m_tests.missingPasswordNames());
    if (counts.runningCount == 0 && counts.lastTestEndedAt.isValid() && !left.isEmpty())
        text = tr("%1 Password missing: %2.").arg(text, left);
    return text;
}

void TopologyPage::select(const QString &boxId)
{
    if (boxId == m_selected)
        return;
    m_selected = boxId;
    m_view->showBox(boxId);
    m_table->selectBox(boxId);
    showSelection();
}

void TopologyPage::showSelection()
{
    const TopologyRow *row = rowOf(m_selected);
    if (row == nullptr)
        return m_panel->showNothing();
    const std::optional<Issue> tested = testedIssueOf(*row);
    const QString hint = tested && !tested->detail.isEmpty() ? tested->detail + u". "_s : QString();
    m_panel->showBox(*row, hint + portsOf(*row),
                     nodeIndexOf(*row) >= 0 ? tr("&Go to node") : tr("&Go to service"),
                     issueOf(*row));
}

void TopologyPage::goTo(const QString &boxId)
{
    const TopologyRow *row = rowOf(boxId);
    if (row == nullptr)
        return;
    const std::optional<Issue> issue = issueOf(*row);
    emit goToFieldRequested(issue ? issue->where : row->where);
}

void TopologyPage::fixSelected()
{
    const TopologyRow *row = rowOf(m_selected);
    if (row == nullptr)
        return;
    const std::optional<Issue> issue = issueOf(*row);
    m_views->currentWidget()->setFocus(); // the button goes with the issue
    if (issue)
        session().applyFix(*issue);
}

const TopologyRow *TopologyPage::rowOf(const QString &boxId) const
{
    const auto found = std::ranges::find(m_rows, boxId, &TopologyRow::boxId);
    return found == m_rows.end() ? nullptr : &*found;
}

/// The worst one: the session has errors first; a test that is as bad comes after the plan.
std::optional<Issue> TopologyPage::issueOf(const TopologyRow &row) const
{
    const bool isNode = nodeIndexOf(row) >= 0;
    const std::optional<Issue> tested = testedIssueOf(row);
    for (const Issue &issue : session().issues()) {
        const bool isHere = isNode ? matchesAnySettingPrefix(issue.where, {row.where})
                                   : boxOfKey(issue.where, plan()) == row.boxId;
        if (isHere)
            return tested && tested->severity > issue.severity ? tested : issue;
    }
    return tested;
}

/// What the worst report about the box says, where it is more than a proof.
std::optional<Issue> TopologyPage::testedIssueOf(const TopologyRow &row) const
{
    QList<ProbeReport> reports = m_tests.reports();
    const bool isNode = nodeIndexOf(row) >= 0;
    reports.removeIf([this, &row, isNode](const ProbeReport &report) {
        if (isNode || report.where.startsWith("nodes/"_L1))
            return !isNode || !matchesAnySettingPrefix(report.where, {row.where});
        const QString element = diagramElementId(report, plan());
        const bool isMember = element.startsWith(quorumKey({}));
        return element != row.boxId && !(isMember && row.boxId == kHBaseBox);
    });
    const ProbeReport *worst = worstReport(reports);
    if (worst == nullptr ||
        (worst->status != ProbeStatus::Failed && worst->status != ProbeStatus::Warned))
        return std::nullopt;
    Issue issue;
    issue.id = worst->probe;
    issue.severity = worst->status == ProbeStatus::Failed ? Severity::Error : Severity::Warning;
    issue.where = worst->where;
    issue.message = worst->summary;
    issue.detail = worst->hint;
    return issue;
}

QString TopologyPage::portsOf(const TopologyRow &row) const
{
    if (const NodePlan node = plan().nodes.value(nodeIndexOf(row)); nodeIndexOf(row) >= 0) {
        const ProductProfile *profile = session().profile();
        return portSummary(profile == nullptr ? QList<EffectivePort>()
                                              : effectivePorts(*profile, plan(), node),
                           node);
    }
    QString text = tr("%1, used by %2.").arg(row.ports, row.connectsTo);
    for (const TopologyService &service : topologyServices(plan(), session().profile(), m_state)) {
        if (service.boxId == row.boxId && !service.detail.isEmpty())
            text += u' ' + service.detail + u'.';
    }
    return text;
}

DiagramSheet TopologyPage::sheet() const
{
    const auto now = [](const QLocale &locale) {
        return locale.toString(QDateTime::currentDateTime(), u"d MMMM yyyy, HH:mm"_s);
    };
    const ReportNotes notes{session().name(), now(QLocale::c()), {}, m_state};
    const QString origin = tr("Made by %1 %2, %3")
                               .arg(QApplication::applicationDisplayName(),
                                    QApplication::applicationVersion(), now(QLocale()));
    return {plan(), session().profile(), notes, QApplication::font(), origin};
}

void TopologyPage::exportTo(ExportFormat format)
{
    const bool isReport = format == ExportFormat::HtmlReport;
    const QString suffix = suffixOf(format);
    const auto write = [this, format, content = sheet()](const QString &path) {
        writeExport(format, content, path);
    };
    dialogs().saveFile(isReport ? tr("Export report") : tr("Export drawing"),
                       tr("%1 file (*.%2)").arg(suffix.toUpper(), suffix), u"drawings"_s,
                       session().name() + u'.' + suffix, write);
}

void TopologyPage::writeExport(ExportFormat format, const DiagramSheet &content,
                               const QString &path)
{
    const QString name = QFileInfo(path).fileName();
    m_tools->showProgress(tr("Exporting"), true);
    auto *watcher = new QFutureWatcher<Result<>>(this);
    connect(watcher, &QFutureWatcherBase::finished, this, [this, watcher, name] {
        watcher->deleteLater();
        const Result<> result = watcher->result();
        m_tools->showProgress(result ? tr("Exported as %1").arg(name) : QString(), false);
        if (!result)
            dialogs().showError(tr("%1 cannot be written").arg(name), result.error());
    });
    watcher->setFuture(QtConcurrent::run([format, content, path] {
        return writeFile(path, exported(format, content), kPublicFileMode);
    }));
}

} // namespace das
