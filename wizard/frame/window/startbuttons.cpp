#include "frame/window/startbuttons.h"

#include "base/support/literals.h"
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

/// Returns a column with a line for each of the `texts` that is not empty.
QLayout *newClusterLines(QStringList texts, QFont::Weight weightOfFirst)
{
    texts.removeAll(QString());
    auto *lines = newLayout<QVBoxLayout>(nullptr, 0);
    for (const QString &text : std::as_const(texts)) {
        auto *label = lines->count() == 0
                          ? new ElidedLabel(1, ElidedLabel::TextColour::Text, weightOfFirst)
                          : new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
        label->setText(text);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        lines->addWidget(label);
    }
    if (texts.isEmpty())
        lines->addStretch(); // An empty layout would not keep its share of the width.
    return lines;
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

RecentPlanButton::RecentPlanButton(const RecentPlan &plan, const QString &place,
                                   const QString &progress)
{
    setObjectName(u"recentPlanButton"_s);
    setAutoDefault(false);
    setToolTip(plan.path);
    setAccessibleName(plan.name);
    QStringList facts{plan.description, place, plan.state, progress};
    facts.removeAll(QString());
    setAccessibleDescription(facts.join(u". "_s));

    const Grid grid(this);
    auto *row = newLayout<QHBoxLayout>(this);
    row->setContentsMargins(grid.lines(), grid.lines(0.6), grid.lines(), grid.lines(0.6));
    row->addLayout(newClusterLines({plan.name, plan.description, place}, QFont::Bold), 3);
    row->addWidget(new StateIcon(plan.mark == State::None ? QString() : stateIconName(plan.mark)));
    QLayout *state = newClusterLines({plan.state, progress}, QFont::Normal);
    row->addLayout(state, 2);
    row->setAlignment(state, Qt::AlignVCenter);
    row->addWidget(new StateIcon(u"chevronright"_s));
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
