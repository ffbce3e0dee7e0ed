#include "frame/widgets/sidepanel.h"

#include "frame/look/colours.h"
#include "frame/steps/stepmodel.h"
#include "frame/widgets/applogo.h"
#include "frame/widgets/chevronbutton.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/steplist.h"

#include <QApplication>
#include <QEvent>
#include <QGridLayout>
#include <QMenu>
#include <QPainter>
#include <QVBoxLayout>

namespace das {

SidePanel::SidePanel(StepModel &steps, QMenu *planMenu, QWidget *parent)
    : QWidget(parent),
      m_stepModel(steps),
      m_stepList(new StepList(steps))
{
    setObjectName(u"sidePanel"_s);
    auto *layout = new QVBoxLayout(this);
    // Leave one pixel for the line that separates the side panel from the page.
    layout->setContentsMargins(marginsMirroredForRtl(0, 0, 1, 0));
    layout->setSpacing(0);
    layout->addWidget(createHeader(planMenu));
    layout->addWidget(m_stepList, 1);
    layout->addLayout(createLinks());
    connect(m_stepList, &StepList::stepChosen, this, &SidePanel::stepChosen);
    connect(&steps, &StepModel::modelReset, this, &SidePanel::updatePanelWidth);
}

void SidePanel::showPlanName(const QString &name, const QString &subtitle)
{
    m_planMenuButton->setText(name);
    m_planMenuButton->setAccessibleName(tr("Cluster %1").arg(name));
    m_planMenuButton->updateGeometry();
    m_subtitleLabel->setText(subtitle);
}

QList<QWidget *> SidePanel::tabStops() const
{
    return QList<QWidget *>{m_planMenuButton, m_stepList} + m_links;
}

void SidePanel::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.fillRect(rect(), panelColour(palette()));
    const QRect line =
        QStyle::visualRect(layoutDirection(), rect(), QRect(width() - 1, 0, 1, height()));
    painter.fillRect(line, hairlineColour(palette()));
}

void SidePanel::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        updatePanelWidth();
}

QWidget *SidePanel::createHeader(QMenu *planMenu)
{
    const Grid grid(QApplication::font());
    auto *header = new QWidget;
    auto *cells = newLayout<QGridLayout>(header, 2.0 / 9);
    cells->setVerticalSpacing(0);
    cells->setContentsMargins(marginsMirroredForRtl(grid.lines(8.0 / 9), grid.lines(1.1),
                                                    grid.lines(1.0 / 3), grid.lines(1.1)));
    cells->setColumnStretch(1, 1);
    cells->addWidget(new AppLogo(grid.controlHeight()), 0, 0, 2, 1);
    m_planMenuButton = new ChevronButton;
    m_planMenuButton->setMaximumLineCount(4);
    m_planMenuButton->setObjectName(u"planButton"_s);
    m_planMenuButton->setFont(scaledFont(QApplication::font(), 1.2, QFont::DemiBold));
    connect(m_planMenuButton, &QToolButton::clicked, this, [this, planMenu] {
        planMenu->popup(m_planMenuButton->mapToGlobal(QPoint(0, m_planMenuButton->height())));
    });
    cells->addWidget(m_planMenuButton, 0, 1);
    m_subtitleLabel = new SecondaryLabel;
    m_subtitleLabel->setObjectName(u"planState"_s);
    m_subtitleLabel->setFontScale(0.9);
    // The label would otherwise follow the direction of its own text, such as a product's name.
    m_subtitleLabel->setAlignment(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft));
    m_subtitleLabel->setContentsMargins(marginsMirroredForRtl(grid.lines(1.0 / 3), 0, 0, 0));
    cells->addWidget(m_subtitleLabel, 1, 1);
    return header;
}

QLayout *SidePanel::createLinks()
{
    const int margin = Grid(QApplication::font()).lines(4.0 / 9);
    auto *column = newLayout<QVBoxLayout>(nullptr, 0);
    column->setContentsMargins(margin, 0, margin, margin);
    const auto addLink = [this, column](QToolButton *button, void (SidePanel::*signal)()) {
        button->setText(button->accessibleName());
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        connect(button, &QToolButton::clicked, this, signal);
        column->addWidget(button);
        m_links.append(button);
    };
    addLink(newToolButton(u"chevronleft"_s, tr("All clusters"), u"allClustersButton"_s),
            &SidePanel::startPageRequested);
    addLink(newToolButton(u"help"_s, tr("Help"), u"helpButton"_s), &SidePanel::helpRequested);
    return column;
}

void SidePanel::updatePanelWidth()
{
    const QFontMetrics metrics(scaledFont(QApplication::font(), 1, QFont::DemiBold));
    int widestTitleWidth = 0;
    for (int row = 0; row < m_stepModel.rowCount(); ++row)
        widestTitleWidth = std::max(
            widestTitleWidth, metrics.horizontalAdvance(m_stepModel.index(row).data().toString()));
    const Grid grid(QApplication::font());
    constexpr int kSeparatorWidth = 1;
    setFixedWidth(std::max(grid.lines(11), widestTitleWidth + grid.lines(4)) + kSeparatorWidth);
}

} // namespace das
