#include "nodes/advancedrows.h"

#include "widgets/form.h"

#include <QLabel>

namespace das {

AdvancedRows::AdvancedRows(Form &form) : QObject(&form), m_form(&form)
{
    FormRow *row = m_form->addRow();
    row->addLine({u"cluster/domain"_s, u"clusterDomainEdit"_s});
    row->setExplanation(tr("Nodes with the same domain form one cluster."));

    row = m_form->addRow();
    row->addNumber(u"spark/masterCount"_s, u"sparkMasterCountEdit"_s);
    m_analyzers = row->addText(u"sparkAnalyzersLabel"_s);
    row->setExplanation(
        tr("One master is active, the others are on standby. Use at most one per analyzer."));

    row = m_form->addRow();
    row->addLine({u"spark/symbolicLink"_s, u"sparkSymbolicLinkEdit"_s});
    row->setExplanation(tr("On every node, this link leads to the installation folder."));
    addPersistence();
    addSecureVault();
}

/// Only where HA mode has it (facts: event processing, state).
void AdvancedRows::addPersistence()
{
    m_persistence = m_form->addRow();
    m_persistence->addCheck(u"eventProcessor/persistence"_s, u"persistenceCheck"_s);
    m_persistence->setExplanation(tr("Receivers in HA mode resume their queries after a restart."));
}

void AdvancedRows::addSecureVault()
{
    FormRow *row = m_form->addRow();
    row->addCheck(u"cluster/secureVault"_s, u"secureVaultCheck"_s);
    row->setExplanation(tr("Encrypts the passwords in configuration files. Each start requires the "
                           "keystore password."));
}

void AdvancedRows::load(const ClusterPlan &plan)
{
    m_form->load(plan);
    const ProductProfile *profile = m_form->session().profile();
    m_persistence->setVisible(profile != nullptr && profile->traits.haPersistence);
    const auto count = static_cast<int>(plan.nodesWith(Role::Analyzer).size());
    m_analyzers->setText(tr("of %n analyzers", nullptr, count));
}

} // namespace das
