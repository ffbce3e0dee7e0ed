#include "setup/diagram/plandrawing.h"

#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/background.h"
#include "frame/steps/servicestatus.h"
#include "frame/widgets/controls.h"
#include "setup/diagram/diagramview.h"
#include "setup/drawing/deviations.h"
#include "setup/output/changedrawing.h"

#include <QApplication>
#include <QDateTime>
#include <QFileInfo>
#include <QFutureWatcher>
#include <QLocale>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

PlanDrawing::PlanDrawing(PlanSession &session, PlanPage &page)
    : m_session(session),
      m_page(page),
      m_connectionTests(session.connectionTests()),
      m_exportButton(newLinkButton(tr("E&xport drawing..."), u"topologyExportButton"_s)),
      m_view(new DiagramView)
{
    m_view->setObjectName(u"topologyView"_s);
    newLayout<QVBoxLayout>(this)->addWidget(m_view);
    connect(m_view, &DiagramView::markClicked, &page, &PlanPage::goToFieldRequested);
    connect(m_view, &DiagramView::selectionActivated, this,
            [this] { emit m_page.goToFieldRequested(fieldOfSelectedCard()); });
    connect(m_view, &DiagramView::laidOut, this, &PlanDrawing::fitHeight);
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

void PlanDrawing::reload(const std::optional<ClusterChange> &change)
{
    m_state = drawingStateOfSession(m_session);
    m_hasFixedHeight = change.has_value();
    m_view->setCluster(m_session.plan(), m_session.profile(),
                       change ? withChange(m_state, *change) : m_state);
    fitHeight();
}

void PlanDrawing::fitHeight()
{
    constexpr qreal kMaxHeightLines = 30;
    const int height = std::clamp(m_view->preferredHeight(), m_view->minimumHeight(),
                                  Grid(this).lines(kMaxHeightLines));
    setMinimumHeight(m_hasFixedHeight ? height : 0);
    setMaximumHeight(m_hasFixedHeight ? height : QWIDGETSIZE_MAX);
}

/// Returns the setting that most needs attention on the selected card: that of an error or a
/// warning, of a test that did not pass, or of a marked value. Otherwise it is the card's own.
QString PlanDrawing::fieldOfSelectedCard() const
{
    const ClusterPlan &plan = m_session.plan();
    const DiagramBox card = m_view->selectedCard();
    QList<Issue> issues = m_session.issues().ofRules() + m_session.issues().ofImport();
    std::ranges::stable_sort(issues, std::greater(), &Issue::severity);
    QStringList fields;
    for (const Issue &issue : std::as_const(issues)) {
        if (issue.severity != Severity::Hint)
            fields.append(issue.where);
    }
    for (const ProbeReport &report : m_connectionTests.reports()) {
        if (report.status == State::Error || report.status == State::Warning)
            fields.append(report.where);
    }
    for (const Deviation &deviation : findDeviations(plan))
        fields.append(deviation.where);
    const auto field = std::ranges::find(
        fields, card.id, [&plan](const QString &where) { return boxIdForPlanKey(where, plan); });
    return field == fields.end() ? card.where : *field;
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
    watcher->setFuture(runInBackground([format, content, path] {
        return writeFile(path, renderExport(format, content), kPublicFileMode);
    }));
}

} // namespace das
