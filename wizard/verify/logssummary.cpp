#include "verify/logssummary.h"

#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/screenreader.h"
#include "widgets/stateicon.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

namespace das {

namespace {

constexpr int kThousand = 1000;
constexpr int kDetailLines = 2;
constexpr qreal kProgressWidth = 36;

} // namespace

LogsSummary::LogsSummary(QWidget *parent)
    : Panel(parent),
      m_icon(new StateIcon),
      m_headline(newHeading({}, 1.2)),
      m_detail(new ElidedLabel(kDetailLines, ElidedLabel::TextColour::Secondary)),
      m_bar(new QProgressBar),
      m_lookAgain(newButton(tr("Re&fresh"), u"lookAgainButton"_s))
{
    const Grid grid(this);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto *row = new QHBoxLayout(this);
    row->setSpacing(grid.lines(1.0 / 2));
    m_icon->setObjectName(u"verifyIcon"_s);
    m_icon->setAlignedToFirstLine(false);
    m_icon->setIconSize(grid.lines(1.2));
    QSizePolicy keepsPlace = m_icon->sizePolicy();
    keepsPlace.setRetainSizeWhenHidden(true);
    m_icon->setSizePolicy(keepsPlace);
    row->addWidget(m_icon, 0, Qt::AlignTop);
    auto *texts = newLayout<QVBoxLayout>(nullptr, 1.0 / 4);
    m_headline->setObjectName(u"verifyHeadline"_s);
    m_headline->setWordWrap(true);
    m_headline->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_detail->setObjectName(u"verifyDetail"_s);
    m_bar->setObjectName(u"verifyProgressBar"_s);
    m_bar->setAccessibleName(tr("Logs read"));
    m_bar->setTextVisible(false);
    m_bar->setRange(0, kThousand);
    m_bar->setFixedSize(grid.chars(kProgressWidth), grid.lines(2.0 / 3));
    auto *top = newLayout<QHBoxLayout>(nullptr, 1);
    top->addWidget(m_headline, 1);
    top->addWidget(m_bar);
    texts->addLayout(top);
    texts->addWidget(m_detail);
    row->addLayout(texts, 1);
    row->addWidget(m_lookAgain, 0, Qt::AlignTop);
    showProgress(-1);
}

void LogsSummary::showState(const ClusterHeadline &state)
{
    m_icon->setIcon(stepIconName(state.state));
    m_detail->setText(state.detail);
    if (state.headline == m_headline->text())
        return;
    m_headline->setText(state.headline);
    announce(*m_headline, state.headline);
}

void LogsSummary::showProgress(qreal progress)
{
    m_bar->setVisible(progress >= 0);
    m_bar->setValue(static_cast<int>(progress * kThousand));
}

} // namespace das
