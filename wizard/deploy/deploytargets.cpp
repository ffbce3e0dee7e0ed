#include "deploy/deploytargets.h"

#include "deploy/deploytarget.h"
#include "widgets/choicecard.h"
#include "widgets/controls.h"

#include <QSettings>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

const QString kTargetKey = u"write/target"_s;

} // namespace

DeployTargets::DeployTargets(const QList<DeployTarget *> &ways) : m_ways(ways)
{
    for (DeployTarget *way : ways) {
        const DeployChoice &choice = way->choice();
        m_cards.append(
            new ChoiceCard(choice.title, choice.explanation, choice.id + u"TargetRadio"_s));
        connect(m_cards.last(), &ChoiceCard::chosen, this, [this, way] { choose(way); });
    }
    newLayout<QVBoxLayout>(this)->addLayout(ChoiceCard::createRow(m_cards));
}

DeployTarget *DeployTargets::last() const
{
    const auto way =
        std::ranges::find(m_ways, QSettings().value(kTargetKey).toString(),
                          [](const DeployTarget *target) { return target->choice().id; });
    return way == m_ways.end() ? nullptr : *way;
}

void DeployTargets::setChosen(DeployTarget *way)
{
    m_cards[m_ways.indexOf(way)]->setChosen(true);
}

void DeployTargets::setExplanationsVisible(bool areVisible)
{
    for (ChoiceCard *card : std::as_const(m_cards))
        card->setExplanationVisible(areVisible);
}

void DeployTargets::choose(DeployTarget *way)
{
    QSettings().setValue(kTargetKey, way->choice().id);
    emit chosen(way);
}

} // namespace das
