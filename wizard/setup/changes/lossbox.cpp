#include "setup/changes/lossbox.h"

#include "frame/look/colours.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"
#include "setup/review/review.h"

#include <QBoxLayout>
#include <QPainter>

namespace das {

LossBox::LossBox() : m_label(new SecondaryLabel)
{
    setObjectName(u"lossBox"_s);
    setAccessibleName(tr("What may be lost"));
    setFocusPolicy(Qt::TabFocus);
    m_label->setObjectName(u"lossText"_s);
    m_label->setUsesSecondaryColour(false);
    m_label->setMinimumWidth(1); // A long path must not widen the page.
    auto *texts = newLayout<QVBoxLayout>(nullptr, 1.0 / 6);
    texts->addWidget(newHeading(accessibleName()));
    texts->addWidget(m_label);
    auto *row = newLayout<QHBoxLayout>(this, 3.0 / 4);
    row->setContentsMargins(QMargins() + Grid(this).lines(2.0 / 3));
    row->addWidget(new StateIcon(u"warning"_s), 0, Qt::AlignTop);
    row->addLayout(texts, 1);
    hide();
}

void LossBox::showReview(const Review &review)
{
    const QString text = review.losses().join(u'\n');
    m_label->setText(text);
    setAccessibleDescription(text);
    setVisible(!text.isEmpty());
}

void LossBox::paintEvent(QPaintEvent * /*event*/)
{
    fillBox(*this, severityBackgroundColour(Severity::Warning, palette()));
    QPainter painter(this);
    paintFocusBar(painter, *this, rect());
}

} // namespace das
