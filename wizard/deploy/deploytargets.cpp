#include "deploy/deploytargets.h"

#include "deploy/deploypage.h"
#include "widgets/choicecard.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"

#include <QCheckBox>
#include <QSettings>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

const QString kTargetKey = u"write/target"_s;

} // namespace

DeployTargets::DeployTargets(const QList<DeployTarget *> &ways, DeployTarget *playbooks)
    : m_ways(ways),
      m_asPlaybooks(new QCheckBox(DeployPage::tr("Create &Ansible playbooks instead")))
{
    for (DeployTarget *way : ways) {
        const DeployChoice &choice = way->choice();
        m_cards.append(
            new ChoiceCard(choice.title, choice.explanation, choice.id + u"TargetRadio"_s));
        connect(m_cards.last(), &ChoiceCard::chosen, this, [this, way] { choose(way); });
    }
    m_ways.append(playbooks);
    m_asPlaybooks->setObjectName(u"ansibleTargetCheck"_s);
    setHelp(*m_asPlaybooks, playbooks->choice().explanation);
    connect(m_asPlaybooks, &QCheckBox::clicked, this,
            [this](bool on) { choose(m_ways[on ? m_cards.size() : m_cards.size() - 1]); });
    auto *layout = newLayout<QVBoxLayout>(this);
    layout->addLayout(ChoiceCard::createRow(m_cards));
    layout->addWidget(m_asPlaybooks, 0, Qt::AlignLeft); // elsewhere in the row is no click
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
    const qsizetype index = m_ways.indexOf(way);
    const qsizetype lastCard = m_cards.size() - 1; // it has two forms
    m_cards[std::min(index, lastCard)]->setChosen(true);
    m_asPlaybooks->setChecked(index > lastCard);
    m_asPlaybooks->setVisible(index >= lastCard);
}

void DeployTargets::choose(DeployTarget *way)
{
    QSettings().setValue(kTargetKey, way->choice().id);
    emit chosen(way);
}

} // namespace das
