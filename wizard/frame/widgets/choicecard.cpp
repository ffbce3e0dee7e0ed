#include "frame/widgets/choicecard.h"

#include "frame/widgets/controls.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/wrappingrow.h"

#include <QButtonGroup>
#include <QMouseEvent>
#include <QRadioButton>
#include <QStyle>
#include <QVBoxLayout>

namespace das {

ChoiceCard::ChoiceCard(const QString &title, const QString &explanation, const QString &objectName,
                       QWidget *picture)
    : m_radioButton(new QRadioButton(title)),
      m_explanation(new SecondaryLabel(explanation)),
      m_explanationText(explanation)
{
    const Grid grid(this);
    m_radioButton->setObjectName(objectName);
    m_radioButton->setFont(scaledFont(QApplication::font(), 1, QFont::DemiBold));
    m_radioButton->setAccessibleDescription(explanation);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1); // Leave room for the border.
    layout->setSpacing(picture != nullptr ? grid.lines(1.0 / 3) : 0);
    if (picture != nullptr) {
        layout->addWidget(picture);
        layout->addSpacing(grid.lines(3.0 / 5));
    }
    layout->addWidget(m_radioButton);
    const QStyle *widgetStyle = style();
    const int explanationIndent = widgetStyle->pixelMetric(QStyle::PM_ExclusiveIndicatorWidth) +
                                  widgetStyle->pixelMetric(QStyle::PM_RadioButtonLabelSpacing);
    m_explanation->setContentsMargins(marginsMirroredForRtl(explanationIndent, 0, 0, 0));
    m_explanation->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    layout->addWidget(m_explanation);
    layout->addStretch();
    connect(m_radioButton, &QRadioButton::clicked, this, &ChoiceCard::chosen);
    connect(m_radioButton, &QRadioButton::toggled, this, &Panel::setHighlighted);
}

QLayout *ChoiceCard::createRow(const QList<ChoiceCard *> &cards)
{
    auto *row = new WrappingRow(2.0 / 3);
    auto *group = new QButtonGroup(row);
    for (ChoiceCard *card : cards) {
        group->addButton(card->button());
        row->addWidget(card, 1);
    }
    return row;
}

void ChoiceCard::setChosen(bool checked)
{
    // Qt keeps the checked button of an exclusive group checked.
    QButtonGroup *group = m_radioButton->group();
    const bool leavesGroup =
        !checked && group != nullptr && group->checkedButton() == m_radioButton;
    if (leavesGroup)
        group->setExclusive(false);
    m_radioButton->setChecked(checked);
    if (leavesGroup)
        group->setExclusive(true);
}

void ChoiceCard::setReasonUnavailable(const QString &reason)
{
    const QString text = reason.isEmpty() ? m_explanationText : reason;
    if (text == m_explanation->text())
        return;
    m_explanation->setText(text);
    m_radioButton->setAccessibleDescription(text);
}

void ChoiceCard::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton) {
        Panel::mousePressEvent(event);
        return;
    }
    m_radioButton->setFocus(Qt::MouseFocusReason);
    m_radioButton->click();
}

} // namespace das
