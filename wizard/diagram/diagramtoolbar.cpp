#include "diagram/diagramtoolbar.h"

#include "diagram/diagramview.h"
#include "look/icons.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/screenreader.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QTabBar>
#include <QToolButton>

namespace das {

namespace {

constexpr int kPercent = 100;
constexpr int kWidestPercent = 400;

QString percentText(int percent)
{
    return DiagramToolBar::tr("%1 %").arg(percent);
}

void popUpBelow(QMenu *menu, const QWidget *button)
{
    menu->popup(button->mapToGlobal(QPoint(0, button->height())));
}

} // namespace

DiagramToolBar::DiagramToolBar(DiagramView &view)
    : ToolRow(nullptr),
      m_view(view),
      m_progress(new ElidedLabel(1, ElidedLabel::TextColour::Secondary))
{
    auto *row = newLayout<QHBoxLayout>(this, 1.0 / 6);
    addTestAll();
    row->addWidget(newSeparator());
    addZoom();
    row->addWidget(newSeparator());
    addExport();
    m_progress->setObjectName(u"topologyExportLabel"_s);
    row->addSpacing(Grid(this).lines(1.0 / 2));
    m_progress->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    row->addWidget(m_progress, 1);
    addTabs();
    setCollapsibleButtons({m_export, m_testAll});
    connect(&view, &DiagramView::zoomChanged, this, &DiagramToolBar::showZoom);
    showZoom();
}

void DiagramToolBar::showZoom()
{
    m_zoom->setText(m_view.isFit() ? tr("Fit") : percentText(qRound(m_view.zoom() * kPercent)));
    m_zoom->setAccessibleName(tr("Zoom: %1").arg(m_zoom->text()));
}

void DiagramToolBar::showTests(bool isRunning, bool hasTargets, const QString &text)
{
    const bool wasRunning = m_isTesting;
    m_isTesting = isRunning;
    m_testAll->setIcon(icon(isRunning ? u"close"_s : u"plug"_s));
    m_testAll->setText(isRunning ? tr("S&top test") : tr("&Test all"));
    m_testAll->setEnabled(hasTargets);
    if (!text.isEmpty())
        m_progress->setText(text);
    if (wasRunning && !isRunning)
        announce(*m_progress, m_progress->text());
}

void DiagramToolBar::focusTestAll()
{
    m_testAll->setFocus(Qt::OtherFocusReason);
}

void DiagramToolBar::showProgress(const QString &text, bool busy)
{
    m_progress->setText(text);
    if (!busy)
        announce(*m_progress, text);
    m_export->setEnabled(!busy);
}

QToolButton *DiagramToolBar::addButton(const QString &iconName, const QString &text,
                                       const QString &objectName)
{
    QToolButton *button = newToolButton(iconName, text, objectName);
    button->setAccessibleName({}); // the text may change
    button->setFocusPolicy(Qt::TabFocus);
    button->setText(text);
    if (!iconName.isEmpty())
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    layout()->addWidget(button);
    return button;
}

void DiagramToolBar::addTestAll()
{
    m_testAll = addButton(u"plug"_s, tr("&Test all"), u"testAllButton"_s);
    m_testAll->setToolTip(tr("Test the connections of the whole plan (Ctrl+T)"));
    connect(m_testAll, &QToolButton::clicked, this, &DiagramToolBar::testAllRequested);
}

void DiagramToolBar::addZoom()
{
    m_zoomOut = addButton(u"zoomout"_s, tr("Zoom out"), u"zoomOutButton"_s);
    m_zoom = addButton({}, percentText(kWidestPercent), u"zoomButton"_s);
    m_zoom->setMinimumWidth(m_zoom->sizeHint().width() + Grid(this).chars(2));
    m_zoom->setToolTip(tr("Zoom of the drawing"));
    m_zoomIn = addButton(u"zoomin"_s, tr("Zoom in"), u"zoomInButton"_s);
    for (QToolButton *button : {m_zoomOut, m_zoomIn})
        button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    m_zoomOut->setToolTip(tr("Zoom out (Ctrl+-)"));
    m_zoomIn->setToolTip(tr("Zoom in (Ctrl++)"));
    connect(m_zoomOut, &QToolButton::clicked, &m_view, &DiagramView::zoomOut);
    connect(m_zoomIn, &QToolButton::clicked, &m_view, &DiagramView::zoomIn);
    auto *menu = new QMenu(this);
    menu->setObjectName(u"zoomMenu"_s);
    menu->addAction(tr("&Fit"), &m_view, &DiagramView::fit);
    for (const int percent : {kPercent, 2 * kPercent})
        menu->addAction(percentText(percent), this, [this, percent] {
            m_view.setZoom(static_cast<qreal>(percent) / kPercent);
        });
    connect(m_zoom, &QToolButton::clicked, menu, [this, menu] { popUpBelow(menu, m_zoom); });
}

void DiagramToolBar::addExport()
{
    m_export = addButton(u"export"_s, tr("&Export..."), u"topologyExportButton"_s);
    auto *menu = new QMenu(this);
    menu->setObjectName(u"topologyExportMenu"_s);
    const auto add = [this, menu](const QString &text, const QString &name, ExportFormat format) {
        menu->addAction(text, this, [this, format] { emit exportRequested(format); })
            ->setObjectName(name);
    };
    add(tr("&SVG, for web pages and editors..."), u"svg"_s, ExportFormat::Svg);
    add(tr("&PNG, for documents and mail..."), u"png"_s, ExportFormat::Png);
    add(tr("PNG in &16:9, for a presentation..."), u"slide"_s, ExportFormat::Slide);
    menu->addSection(tr("Includes all nodes and databases"));
    add(tr("&Report as HTML..."), u"report-html"_s, ExportFormat::HtmlReport);
    connect(m_export, &QToolButton::clicked, menu, [this, menu] { popUpBelow(menu, m_export); });
}

void DiagramToolBar::addTabs()
{
    QTabBar *tabs =
        newTabBar(u"topologyTabs"_s, tr("View of the cluster"), {tr("Drawing"), tr("Table")});
    tabs->setTabIcon(0, icon(u"drawing"_s));
    tabs->setTabIcon(1, icon(u"table"_s));
    static_cast<QHBoxLayout *>(layout())->addWidget(tabs, 0, Qt::AlignBottom);
    connect(tabs, &QTabBar::currentChanged, this, [this](int view) {
        emit viewChosen(view);
        for (QToolButton *button : {m_zoomOut, m_zoom, m_zoomIn})
            button->setEnabled(view == 0);
    });
}

} // namespace das
