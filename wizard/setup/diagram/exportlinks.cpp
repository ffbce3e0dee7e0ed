#include "setup/diagram/exportlinks.h"

#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/background.h"
#include "frame/steps/servicestatus.h"
#include "frame/widgets/controls.h"

#include <QApplication>
#include <QBoxLayout>
#include <QDateTime>
#include <QFileInfo>
#include <QFutureWatcher>
#include <QLocale>
#include <QMenu>
#include <QPushButton>

namespace das {

ExportLinks::ExportLinks(PlanSession &session, PlanPage &page)
    : m_session(session),
      m_page(page),
      m_drawingLink(newLinkButton(tr("E&xport drawing..."), u"topologyExportButton"_s)),
      m_reviewLink(newLinkButton(tr("Export for review..."), u"reviewExportButton"_s))
{
    auto *row = newLayout<QHBoxLayout>(this);
    row->addWidget(m_drawingLink);
    row->addWidget(m_reviewLink);
    auto *menu = new QMenu(this);
    menu->setObjectName(u"topologyExportMenu"_s);
    const auto addFormat = [this, menu](const QString &text, ExportFormat format) {
        menu->addAction(text, this, [this, format] { exportDrawing(format); })
            ->setObjectName(exportFileSuffix(format));
    };
    addFormat(tr("&SVG, for web pages and editors..."), ExportFormat::Svg);
    addFormat(tr("&PNG, for documents and mail..."), ExportFormat::Png);
    connect(m_drawingLink, &QPushButton::clicked, menu, [this, menu] {
        menu->popup(m_drawingLink->mapToGlobal(QPoint(0, m_drawingLink->height())));
    });
    connect(m_reviewLink, &QPushButton::clicked, this, [this] {
        askForPath(m_reviewLink, m_session.name() + u"-review.html"_s,
                   [request = m_reviewSource()] { return exportReview(request); });
    });
}

void ExportLinks::exportDrawing(ExportFormat format)
{
    const QString origin =
        tr("Made by %1 %2, %3")
            .arg(QApplication::applicationDisplayName(), QApplication::applicationVersion(),
                 QLocale().toString(QDateTime::currentDateTime(), u"d MMMM yyyy, HH:mm"_s));
    const DiagramExportData content{.plan = m_session.plan(),
                                    .profile = m_session.profile(),
                                    .state = drawingStateOfSession(m_session),
                                    .clusterName = m_session.name(),
                                    .font = QApplication::font(),
                                    .generatedByText = origin,
                                    .layout = m_diagramLayout};
    askForPath(m_drawingLink, m_session.name() + u'.' + exportFileSuffix(format),
               [format, content] { return renderExport(format, content); });
}

void ExportLinks::askForPath(QPushButton *link, const QString &fileName, const Renderer &render)
{
    const QString suffix = QFileInfo(fileName).suffix();
    m_page.dialogs().saveFile(
        link == m_reviewLink ? tr("Export for review") : tr("Export drawing"),
        tr("%1 file (*.%2)").arg(suffix.toUpper(), suffix), u"drawings"_s, fileName,
        [this, link, render](const QString &path) { write(link, path, render); });
}

void ExportLinks::write(QPushButton *link, const QString &path, const Renderer &render)
{
    const QString name = QFileInfo(path).fileName();
    link->setEnabled(false);
    auto *watcher = new QFutureWatcher<Result<>>(this);
    connect(watcher, &QFutureWatcherBase::finished, this, [this, link, watcher, name] {
        watcher->deleteLater();
        const Result<> result = watcher->result();
        link->setEnabled(true);
        if (!result)
            return m_page.dialogs().showError(tr("%1 cannot be written").arg(name), result.error());
        showFeedback(tr("Exported as %1").arg(name), *link);
    });
    watcher->setFuture(runInBackground([render, path] {
        return render().and_then(
            [&path](const QByteArray &bytes) { return writeFile(path, bytes, kPublicFileMode); });
    }));
}

} // namespace das
