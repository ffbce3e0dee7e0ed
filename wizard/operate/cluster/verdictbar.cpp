#include "operate/cluster/verdictbar.h"

#include "frame/widgets/controls.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/panel.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"
#include "operate/status/diagnosismarks.h"
#include "setup/drawing/primitives.h"

#include <QGridLayout>
#include <QHBoxLayout>

namespace das {

VerdictBar::VerdictBar()
{
    setObjectName(u"verdictBar"_s);
    newLayout<QHBoxLayout>(this);
}

void VerdictBar::setVerdicts(const QList<FunctionVerdict> &verdicts)
{
    while (m_cards.size() > verdicts.size())
        delete m_cards.takeLast().panel;
    while (m_cards.size() < verdicts.size())
        m_cards.append(addCard());
    for (qsizetype i = 0; i < verdicts.size(); ++i) {
        const DiagramElementState state = diagramStateForVerdict(verdicts[i]);
        const Card &card = m_cards.at(i);
        card.icon->setIcon(stateIconName(state.mark));
        card.panel->setFailed(state.mark == State::Error);
        card.title->setText(verdicts[i].title());
        card.state->setText(state.status);
        card.state->setObjectName(verdicts[i].name() + u"Verdict"_s);
        card.panel->setAccessibleName(verdicts[i].title());
        card.panel->setAccessibleDescription(state.issue);
    }
}

VerdictBar::Card VerdictBar::addCard()
{
    const Card card{new Panel, new StateIcon,
                    new ElidedLabel(1, ElidedLabel::TextColour::Text, QFont::DemiBold),
                    new SecondaryLabel};
    const Grid grid(this);
    card.panel->setContentsMargins(grid.lines(0.6), grid.lines(0.6), grid.lines(0.3),
                                   grid.lines(0.6));
    card.icon->setIconSize(grid.lines(1.1));
    card.title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    card.state->setAlignment(Qt::AlignLeading | Qt::AlignTop);
    // Most observations take two lines, so the drawing does not move when they arrive.
    card.state->setMinimumSize(1, grid.lines(2));
    auto *cells = newLayout<QGridLayout>(card.panel, 1.0 / 3);
    cells->setVerticalSpacing(grid.lines(1.0 / 6));
    cells->addWidget(card.icon, 0, 0);
    cells->addWidget(card.title, 0, 1);
    cells->addWidget(card.state, 1, 0, 1, 2);
    cells->setRowStretch(1, 1);
    cells->setColumnStretch(1, 1);
    qobject_cast<QBoxLayout *>(layout())->addWidget(card.panel, 1);
    return card;
}

} // namespace das
