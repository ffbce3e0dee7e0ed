#include "deploy/deploytargets.h"

#include "deploy/deploytarget.h"
#include "widgets/choicecard.h"
#include "widgets/controls.h"

#include <QSettings>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

const QString kLastMethodSettingsKey = u"write/target"_s;

} // namespace

DeployTargets::DeployTargets(const QList<DeployTarget *> &methods) : m_methods(methods)
{
    for (DeployTarget *method : methods) {
        const DeployCardInfo &cardInfo = method->cardInfo();
        m_cards.append(
            new ChoiceCard(cardInfo.title, cardInfo.explanation, cardInfo.id + u"TargetRadio"_s));
        connect(m_cards.last(), &ChoiceCard::chosen, this, [this, method] { choose(method); });
    }
    newLayout<QVBoxLayout>(this)->addLayout(ChoiceCard::createRow(m_cards));
}

DeployTarget *DeployTargets::lastUsedMethod() const
{
    const auto method =
        std::ranges::find(m_methods, QSettings().value(kLastMethodSettingsKey).toString(),
                          [](const DeployTarget *target) { return target->cardInfo().id; });
    return method == m_methods.end() ? nullptr : *method;
}

void DeployTargets::setChosen(DeployTarget *method)
{
    m_cards[m_methods.indexOf(method)]->setChosen(true);
}

void DeployTargets::setExplanationsVisible(bool areVisible)
{
    for (ChoiceCard *card : std::as_const(m_cards))
        card->setExplanationVisible(areVisible);
}

void DeployTargets::choose(DeployTarget *method)
{
    QSettings().setValue(kLastMethodSettingsKey, method->cardInfo().id);
    emit chosen(method);
}

} // namespace das
