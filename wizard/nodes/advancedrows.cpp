#include "nodes/advancedrows.h"

#include "widgets/form.h"

#include <QLabel>

namespace das {

AdvancedRows::AdvancedRows(Form &form) : QObject(&form), m_form(&form)
{
    FormRow *row = m_form->addRow();
    row->addLine(
        {.label = tr("Cluster &domain"),
         .name = u"clusterDomainEdit"_s,
         .where = u"cluster/domain"_s,
         .undoText = tr("change of the cluster domain"),
         .help =
             tr("Sets the cluster domain in axis2.xml. Nodes with another domain do not join.")});
    row->setExplanation(tr("Nodes with the same domain form one cluster."));

    row = m_form->addRow();
    row->addNumber({.label = tr("Spark &masters"),
                    .name = u"sparkMasterCountEdit"_s,
                    .where = u"spark/masterCount"_s,
                    .undoText = tr("change of the Spark masters"),
                    .help = tr("Sets carbon.spark.master.count in spark-defaults.conf. Spark "
                               "starts only when that many analyzers run."),
                    .minimum = 1,
                    .maximum = 99,
                    .width = 10.5});
    m_analyzers = row->addText(u"sparkAnalyzersLabel"_s);
    row->setExplanation(
        tr("One master is active, the others are on standby. Use at most one per analyzer."));

    row = m_form->addRow();
    row->addLine({.label = tr("Symbolic &link"),
                  .name = u"sparkSymbolicLinkEdit"_s,
                  .where = u"spark/symbolicLink"_s,
                  .undoText = tr("change of the symbolic link"),
                  .help = tr("Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds "
                             "the server's libraries through this link. Leave it empty if all "
                             "installation folders have the same path.")});
    row->setExplanation(tr("On every node, this link leads to the installation folder."));
    addPersistence();
    addSecureVault();
}

/// Only where HA mode has it (facts: event processing, state).
void AdvancedRows::addPersistence()
{
    m_persistence = m_form->addRow();
    m_persistence->addCheck({.label = tr("Persist event-processing stat&e"),
                             .name = u"persistenceCheck"_s,
                             .where = u"eventProcessor/persistence"_s,
                             .undoText = tr("choice of persistence"),
                             .help = tr("Sets persistence in event-processor.xml of the receivers. "
                                        "The server never deletes its files in cep_persistence.")});
    m_persistence->setExplanation(tr("Receivers in HA mode resume their queries after a restart."));
}

void AdvancedRows::addSecureVault()
{
    FormRow *row = m_form->addRow();
    row->addCheck({.label = tr("Encrypt passwords (Secure &Vault)"),
                   .name = u"secureVaultCheck"_s,
                   .where = u"cluster/secureVault"_s,
                   .undoText = tr("choice of Secure Vault"),
                   .help = tr("Configuration files then contain aliases instead of passwords. Run "
                              "ciphertool.sh on each node before its first start.")});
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
