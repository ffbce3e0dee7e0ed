#include "frame/window/startbuttons.h"

#include "base/support/text.h"
#include "frame/look/controlpainter.h"
#include "frame/look/icons.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/stateicon.h"
#include "setup/drawing/primitives.h"

#include <QBoxLayout>
#include <QStylePainter>
#include <QVBoxLayout>

namespace das {

namespace {

constexpr qreal kStartCardPaddingLines = 4.0 / 3;

QFont startCardTitleFont()
{
    return scaledFont(QApplication::font(), 1.2, QFont::Bold);
}

QWidget *newClusterCell(const QString &text,
                        ElidedLabel::TextColour colour = ElidedLabel::TextColour::Secondary,
                        QFont::Weight weight = QFont::Normal)
{
    auto *label = new ElidedLabel(1, colour, weight);
    label->setText(text);
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    return label;
}

/// Returns the columns that the header and all rows of the list share.
QGridLayout *newClusterColumns(QWidget *parent)
{
    const Grid grid(QApplication::font());
    auto *cells = newLayout<QGridLayout>(parent, 0);
    cells->setContentsMargins(grid.lines(), grid.lines(0.6), grid.lines(), grid.lines(0.6));
    cells->setColumnStretch(0, 2);
    cells->setColumnMinimumWidth(1, grid.lines(1.5));
    cells->setColumnStretch(2, 2);
    cells->setColumnStretch(3, 1);
    cells->setColumnMinimumWidth(4, grid.lines());
    return cells;
}

} // namespace

StartCard::StartCard(QString iconName, const QString &title, const QString &explanation,
                     const QString &objectName)
    : QPushButton(title),
      m_iconName(std::move(iconName))
{
    setObjectName(objectName);
    setAutoDefault(false);
    setAccessibleDescription(explanation);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

QSize StartCard::sizeHint() const
{
    const int side = Grid(this).lines(10);
    return {side, side};
}

int StartCard::heightForWidth(int width) const
{
    return partsForWidth(width).explanation.bottom() + Grid(this).lines(kStartCardPaddingLines);
}

StartCard::Parts StartCard::partsForWidth(int width) const
{
    const Grid grid(this);
    const int padding = grid.lines(kStartCardPaddingLines);
    const auto paragraphBelow = [&](const QRect &above, const QFont &textFont,
                                    const QString &words) {
        QRect area(padding, above.bottom() + grid.lines(1.0 / 3), width - 2 * padding, 0);
        area.setHeight(QFontMetrics(textFont).boundingRect(area, Qt::TextWordWrap, words).height());
        return area;
    };
    const QRect picture(padding, grid.lines(), grid.lines(4.5), grid.lines(4.5));
    const QRect title = paragraphBelow(picture, startCardTitleFont(), text());
    return {picture, title, paragraphBelow(title, font(), accessibleDescription())};
}

void StartCard::paintEvent(QPaintEvent * /*event*/)
{
    QStylePainter painter(this);
    QStyleOptionButton option;
    initStyleOption(&option);
    const QColor accent = accentColour(palette());
    const QColor onAccent = textOnAccentColour(palette());
    if (m_isMain)
        ControlPainter(painter, option).paintFilledButton(accent);
    else
        ControlPainter(painter, option).paintOutlinedButton();

    const Parts parts = partsForWidth(width());
    painter.drawPixmap(QStyle::visualRect(layoutDirection(), rect(), parts.picture),
                       iconPixmap(m_iconName, m_isMain ? onAccent : accent,
                                  m_isMain ? accent : onAccent, parts.picture.size(),
                                  devicePixelRatioF()));
    const int flags = int(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft)) |
                      Qt::TextWordWrap | Qt::TextDontClip;
    painter.setPen(m_isMain ? onAccent : secondaryTextColour(palette()));
    painter.drawItemText(parts.explanation, flags, palette(), true, accessibleDescription());
    painter.setPen(m_isMain ? onAccent : palette().color(QPalette::Text));
    painter.setFont(startCardTitleFont());
    const bool underlines = style()->styleHint(QStyle::SH_UnderlineShortcut, &option, this) != 0;
    painter.drawItemText(parts.title,
                         flags | (underlines ? Qt::TextShowMnemonic : Qt::TextHideMnemonic),
                         palette(), true, text());
}

RecentPlanButton::RecentPlanButton(const RecentPlan &plan)
{
    setObjectName(u"recentPlanButton"_s);
    setAutoDefault(false);
    setToolTip(plan.path);
    setAccessibleName(plan.name);
    QStringList facts{plan.description, plan.state, plan.observedAt, plan.lastOutput};
    facts.removeAll(QString());
    setAccessibleDescription(facts.join(u", "_s));

    QGridLayout *cells = newClusterColumns(this);
    cells->addWidget(newClusterCell(plan.name, ElidedLabel::TextColour::Text, QFont::Bold), 0, 0);
    cells->addWidget(newClusterCell(plan.description), 1, 0);
    const auto stateColour = plan.mark == StatusMark::Unknown ? ElidedLabel::TextColour::Secondary
                                                              : ElidedLabel::TextColour::Text;
    auto *state = new QWidget;
    auto *stateLines = newLayout<QVBoxLayout>(state, 0);
    if (!plan.lastOutput.isEmpty())
        stateLines->addWidget(newClusterCell(plan.lastOutput, ElidedLabel::TextColour::Text));
    stateLines->addWidget(newClusterCell(plan.state, stateColour));
    const QList<QWidget *> others{new StateIcon(statusMarkIconName(plan.mark)), state,
                                  newClusterCell(plan.observedAt),
                                  new StateIcon(u"chevronright"_s)};
    for (int column = 1; QWidget * cell : others)
        cells->addWidget(cell, 0, column++, 2, 1, Qt::AlignVCenter);
}

QLayout *RecentPlanButton::createHeader()
{
    QGridLayout *cells = newClusterColumns(nullptr);
    cells->addWidget(newClusterCell(Text::tr("Name")), 0, 0);
    cells->addWidget(newClusterCell(Text::tr("Last known state")), 0, 1, 1, 2);
    cells->addWidget(newClusterCell(Text::tr("As of")), 0, 3);
    return cells;
}

QSize RecentPlanButton::sizeHint() const
{
    return layout()->sizeHint();
}

void RecentPlanButton::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    QStyleOptionButton option;
    initStyleOption(&option);
    painter.fillRect(0, 0, width(), 1, hairlineColour(palette()));
    ControlPainter(painter, option).paintFlatButton();
}

} // namespace das
