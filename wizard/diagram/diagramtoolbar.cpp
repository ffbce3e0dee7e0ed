#include "diagram/diagramtoolbar.h"

#include "look/icons.h"
#include "widgets/controls.h"
#include "widgets/screenreader.h"
#include "widgets/secondarylabel.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

namespace das {

DiagramToolBar::DiagramToolBar() : m_progressLabel(new SecondaryLabel)
{
    auto *row = newLayout<QHBoxLayout>(this);
    addTestAllButton();
    m_progressLabel->setObjectName(u"topologyExportLabel"_s);
    row->addWidget(m_progressLabel, 1);
    addExportButton();
    setCollapsibleButtons({m_exportButton, m_testAllButton});
}

void DiagramToolBar::showTestState(bool isRunning, bool hasTargets, const QString &text)
{
    const bool wasTesting = m_isTesting;
    m_isTesting = isRunning;
    m_testAllButton->setIcon(icon(isRunning ? u"close"_s : u"plug"_s));
    m_testAllButton->setText(isRunning ? tr("S&top test") : tr("&Test all"));
    m_testAllButton->setEnabled(hasTargets);
    if (!text.isEmpty())
        m_progressLabel->setText(text);
    if (wasTesting && !isRunning)
        announce(*m_progressLabel, m_progressLabel->text());
}

void DiagramToolBar::showProgress(const QString &text, bool busy)
{
    m_progressLabel->setText(text);
    if (!busy)
        announce(*m_progressLabel, text);
    m_exportButton->setEnabled(!busy);
}

QToolButton *DiagramToolBar::addButton(const QString &iconName, const QString &text,
                                       const QString &objectName)
{
    QToolButton *button = newToolButton(iconName, text, objectName);
    // Clear the accessible name, so that screen readers announce the button's current text, even
    // after that text has changed.
    button->setAccessibleName({});
    button->setFocusPolicy(Qt::TabFocus);
    button->setAutoRaise(false);
    button->setText(text);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    layout()->addWidget(button);
    return button;
}

void DiagramToolBar::addTestAllButton()
{
    m_testAllButton = addButton(u"plug"_s, tr("&Test all"), u"testAllButton"_s);
    m_testAllButton->setToolTip(tr("Test the connections of the whole plan (Ctrl+T)"));
    connect(m_testAllButton, &QToolButton::clicked, this, &DiagramToolBar::testAllRequested);
}

void DiagramToolBar::addExportButton()
{
    m_exportButton = addButton(u"export"_s, tr("E&xport..."), u"topologyExportButton"_s);
    auto *menu = new QMenu(this);
    menu->setObjectName(u"topologyExportMenu"_s);
    const auto addFormatAction = [this, menu](const QString &text, const QString &name,
                                              ExportFormat format) {
        menu->addAction(text, this, [this, format] { emit exportRequested(format); })
            ->setObjectName(name);
    };
    addFormatAction(tr("&SVG, for web pages and editors..."), u"svg"_s, ExportFormat::Svg);
    addFormatAction(tr("&PNG, for documents and mail..."), u"png"_s, ExportFormat::Png);
    menu->addSection(tr("Includes all nodes and databases"));
    addFormatAction(tr("&Report as HTML..."), u"report-html"_s, ExportFormat::HtmlReport);
    connect(m_exportButton, &QToolButton::clicked, menu, [this, menu] {
        menu->popup(m_exportButton->mapToGlobal(QPoint(0, m_exportButton->height())));
    });
}

} // namespace das
