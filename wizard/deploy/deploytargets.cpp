#include "deploy/deploytargets.h"

#include "deploy/deploytarget.h"
#include "widgets/choicecard.h"

#include <QLayout>
#include <QSettings>

#include <algorithm>

namespace das {

namespace {

const QString kLastMethodSettingsKey = u"write/target"_s;

} // namespace

DeployTargets::DeployTargets(const QList<DeployTarget *> &methods) : m_deployMethods(methods)
{
    for (DeployTarget *method : methods) {
        const DeployMethodDescription &methodDescription = method->methodDescription();
        m_methodCards.append(new ChoiceCard(methodDescription.title, methodDescription.explanation,
                                            methodDescription.id + u"TargetRadio"_s));
        connect(m_methodCards.last(), &ChoiceCard::chosen, this,
                [this, method] { choose(method); });
    }
    setLayout(ChoiceCard::createRow(m_methodCards));
}

DeployTarget *DeployTargets::lastUsedMethod() const
{
    const auto method = std::ranges::find(
        m_deployMethods, QSettings().value(kLastMethodSettingsKey).toString(),
        [](const DeployTarget *target) { return target->methodDescription().id; });
    return method == m_deployMethods.end() ? nullptr : *method;
}

void DeployTargets::setChosen(DeployTarget *method)
{
    m_methodCards[m_deployMethods.indexOf(method)]->setChosen(true);
}

void DeployTargets::setOffered(DeployTarget *method, bool isOffered)
{
    m_methodCards[m_deployMethods.indexOf(method)]->setEnabled(isOffered);
}

void DeployTargets::choose(DeployTarget *method)
{
    QSettings().setValue(kLastMethodSettingsKey, method->methodDescription().id);
    emit chosen(method);
}

} // namespace das
