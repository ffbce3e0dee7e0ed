#include "diagram/plandrawing.h"

#include "connections/connectiontests.h"
#include "diagram/diagramview.h"
#include "diagram/selectionpanel.h"
#include "drawing/portsummary.h"
#include "drawing/topologylayout.h"
#include "page/planpage.h"
#include "profile/ports.h"
#include "services/probestate.h"
#include "support/fileio.h"
#include "widgets/controls.h"

#include <QApplication>
#include <QDateTime>
#include <QFileInfo>
#include <QFutureWatcher>
#include <QLocale>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

PlanDrawing::PlanDrawing(PlanSession &session, PlanPage &page)
    : m_session(session),
      m_page(page),
      m_connectionTests(ConnectionTests::of(session)),
      m_exportButton(newLinkButton(tr("E&xport drawing..."), u"topologyExportButton"_s)),
      m_view(new DiagramView),
      m_panel(new SelectionPanel)
{
    m_view->setObjectName(u"topologyView"_s);
    m_view->setFramed(false);
    auto *column = newLayout<QVBoxLayout>(this, 1.0 / 3);
    column->addWidget(m_view, 1);
    column->addWidget(m_panel);
    m_panel->hide();
    connect(m_view, &DiagramView::selectionChanged, this, &PlanDrawing::showSelection);
    connect(m_view, &DiagramView::selectionActivated, this, &PlanDrawing::goToFieldOfSelectedCard);
    connect(m_panel, &SelectionPanel::goToFieldRequested, this,
            &PlanDrawing::goToFieldOfSelectedCard);
    connect(m_panel, &SelectionPanel::fixRequested, this, &PlanDrawing::fixSelectedCardIssue);
    addExportMenu();
}

void PlanDrawing::addExportMenu()
{
    auto *menu = new QMenu(this);
    menu->setObjectName(u"topologyExportMenu"_s);
    const auto addFormatAction = [this, menu](const QString &text, const QString &name,
                                              ExportFormat format) {
        menu->addAction(text, this, [this, format] { askForPathAndExport(format); })
            ->setObjectName(name);
    };
    addFormatAction(tr("&SVG, for web pages and editors..."), u"svg"_s, ExportFormat::Svg);
    addFormatAction(tr("&PNG, for documents and mail..."), u"png"_s, ExportFormat::Png);
    connect(m_exportButton, &QPushButton::clicked, menu, [this, menu] {
        menu->popup(m_exportButton->mapToGlobal(QPoint(0, m_exportButton->height())));
    });
}

void PlanDrawing::reload()
{
    const ClusterPlan &plan = m_session.plan();
    m_state = applyProbeReports(topologyState(plan, m_session.issues() + m_session.importIssues()),
                                plan, m_connectionTests.reports());
    m_topologyServices = topologyServices(plan, m_session.profile(), m_state);
    m_view->setDiagram(layoutTopology(plan, m_session.profile(), m_state));
    showSelection();
}

void PlanDrawing::showSelection()
{
    const ClusterPlan &plan = m_session.plan();
    const QString id = m_view->selectedCard().id;
    const std::optional<Issue> connectionTestIssue = connectionIssueOfSelectedCard();
    const QString connectionAdviceText =
        connectionTestIssue && !connectionTestIssue->detail.isEmpty()
            ? connectionTestIssue->detail + u". "_s
            : u""_s;
    const auto service = std::ranges::find(m_topologyServices, id, &TopologyService::boxId);
    if (const qsizetype index = nodeBoxIds(plan).indexOf(id); index >= 0) {
        const NodePlan &node = plan.nodes[index];
        const ProductProfile *profile = m_session.profile();
        const QList<EffectivePort> ports =
            profile == nullptr ? QList<EffectivePort>() : effectivePorts(*profile, plan, node);
        m_panel->showSelectedCard(node.id + u"   "_s + node.ip,
                                  connectionAdviceText + portSummary(ports, node),
                                  tr("&Go to node"), worstIssueOfSelectedCard());
    } else if (service != m_topologyServices.end()) {
        m_panel->showSelectedCard(service->title + u"   "_s + service->host,
                                  connectionAdviceText +
                                      tr("%1, used by all nodes.").arg(service->link),
                                  tr("&Go to service"), worstIssueOfSelectedCard());
    } else if (id == kLoadBalancerCardId) {
        m_panel->showSelectedCard(
            tr("Load balancer") + u"   "_s + plan.cluster.loadBalancerHostName,
            tr("Publishes the dashboards on port 443. DAS Setup does not test it."),
            tr("&Go to service"), worstIssueOfSelectedCard());
    }
    // Hide the details panel while nothing is selected, to give the diagram more space.
    m_panel->setVisible(!id.isEmpty());
}

void PlanDrawing::goToFieldOfSelectedCard()
{
    const std::optional<Issue> issue = worstIssueOfSelectedCard();
    emit m_page.goToFieldRequested(issue ? issue->where : m_view->selectedCard().where);
}

void PlanDrawing::fixSelectedCardIssue()
{
    // Move the focus away from the fix button, which disappears together with the issue.
    m_view->setFocus();
    if (const std::optional<Issue> issue = worstIssueOfSelectedCard())
        m_session.applyFix(*issue);
}

/// Returns the most severe issue of the selected node or service. Among equally severe issues, a
/// validation issue comes first, then an issue of the cluster import, then a connection test
/// result.
std::optional<Issue> PlanDrawing::worstIssueOfSelectedCard() const
{
    const QString id = m_view->selectedCard().id;
    QList<Issue> issues = m_session.issues() + m_session.importIssues();
    issues.removeIf([this, &id](const Issue &issue) {
        return boxIdForPlanKey(issue.where, m_session.plan()) != id;
    });
    if (const std::optional<Issue> connectionTestIssue = connectionIssueOfSelectedCard())
        issues.append(*connectionTestIssue);
    if (issues.isEmpty())
        return std::nullopt;
    return *std::ranges::max_element(issues, {}, &Issue::severity);
}

/// Returns the most severe connection test failure or warning of the selected node or service.
std::optional<Issue> PlanDrawing::connectionIssueOfSelectedCard() const
{
    const QString id = m_view->selectedCard().id;
    QList<ProbeReport> reports = m_connectionTests.reports();
    reports.removeIf([this, &id](const ProbeReport &report) {
        const QString element = diagramElementId(report, m_session.plan());
        return (element.startsWith(zooKeeperServerKey({})) ? QString(kHBaseCardId) : element) != id;
    });
    const ProbeReport *mostSevereTestReport = worstReport(reports);
    if (mostSevereTestReport == nullptr || (mostSevereTestReport->status != ProbeStatus::Failed &&
                                            mostSevereTestReport->status != ProbeStatus::Warned))
        return std::nullopt;
    Issue issue;
    issue.id = mostSevereTestReport->probe;
    issue.severity =
        mostSevereTestReport->status == ProbeStatus::Failed ? Severity::Error : Severity::Warning;
    issue.where = mostSevereTestReport->where;
    issue.message = mostSevereTestReport->summary;
    issue.detail = mostSevereTestReport->hint;
    return issue;
}

DiagramExportData PlanDrawing::collectExportData() const
{
    const QString origin =
        tr("Made by %1 %2, %3")
            .arg(QApplication::applicationDisplayName(), QApplication::applicationVersion(),
                 QLocale().toString(QDateTime::currentDateTime(), u"d MMMM yyyy, HH:mm"_s));
    return {m_session.plan(), m_session.profile(),  m_state,
            m_session.name(), QApplication::font(), origin};
}

void PlanDrawing::askForPathAndExport(ExportFormat format)
{
    const QString suffix = exportFileSuffix(format);
    const auto write = [this, format, content = collectExportData()](const QString &path) {
        writeExport(format, content, path);
    };
    m_page.dialogs().saveFile(tr("Export drawing"),
                              tr("%1 file (*.%2)").arg(suffix.toUpper(), suffix), u"drawings"_s,
                              m_session.name() + u'.' + suffix, write);
}

void PlanDrawing::writeExport(ExportFormat format, const DiagramExportData &content,
                              const QString &path)
{
    const QString name = QFileInfo(path).fileName();
    m_exportButton->setEnabled(false);
    auto *watcher = new QFutureWatcher<Result<>>(this);
    connect(watcher, &QFutureWatcherBase::finished, this, [this, watcher, name] {
        watcher->deleteLater();
        const Result<> result = watcher->result();
        m_exportButton->setEnabled(true);
        if (!result)
            return m_page.dialogs().showError(tr("%1 cannot be written").arg(name), result.error());
        showFeedback(tr("Exported as %1").arg(name), *m_exportButton);
    });
    watcher->setFuture(QtConcurrent::run([format, content, path] {
        return writeFile(path, renderExport(format, content), kPublicFileMode);
    }));
}

} // namespace das
