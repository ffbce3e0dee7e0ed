#include "setup/security/keypairrows.h"

#include "frame/page/planpage.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/homepath.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/form.h"
#include "frame/widgets/secondarylabel.h"

#include <QCheckBox>
#include <QFileInfo>
#include <QLabel>
#include <QPushButton>

namespace das {

KeyPairRows::KeyPairRows(Form &form)
    : QObject(&form),
      m_form(form),
      m_session(form.session()),
      m_clusterKeys(form.session().clusterKeys()),
      m_useClusterKeyPairCheckBox(new QCheckBox(tr("Give the cluster its own ke&y pair"))),
      m_certificateRow(form.addRow()),
      m_stateLabel(new SecondaryLabel)
{
    m_stateLabel->setObjectName(u"keyPairState"_s);
    m_stateLabel->setUsesSecondaryColour(false);
    m_certificateRow->addField(tr("Key pair"), m_stateLabel, u"security/certificate"_s,
                               kNameFieldWidthChars);
    m_stateLabel->setAccessibleName({}); // A screen reader then reads the text.
    m_renewButton =
        m_certificateRow->addButton(tr("Renew certificate"), u"renewCertificateButton"_s);
    setHelp(*m_renewButton, tr("Creates a new certificate for the same key, with the names of all "
                               "nodes. The next deployment or bundle installs it."));
    m_exportButton = m_certificateRow->addButton({}, u"exportCertificateButton"_s);
    setHelp(*m_exportButton, tr("Writes the certificate file for publishers beside the keystore. "
                                "A PKCS12 keystore is first copied into the JKS format."));
    m_certificateRow->explanation()->setTextInteractionFlags(Qt::TextSelectableByMouse);
    connect(m_renewButton, &QPushButton::clicked, this,
            [this] { writeCertificate(CertificateRenewal::Renew); });
    connect(m_exportButton, &QPushButton::clicked, this,
            [this] { writeCertificate(CertificateRenewal::Keep); });
    connect(&m_session, &PlanSession::planReplaced, this, [this] {
        m_keystorePathBeforeDisabling.clear();
        m_showsImportCommand = false;
    });
    connect(&m_clusterKeys, &ClusterKeys::changed, this, &KeyPairRows::refresh);
}

void KeyPairRows::addAdvancedRows(const PlanPage &page)
{
    m_useClusterKeyPairCheckBox->setObjectName(u"ownKeyPairCheck"_s);
    setHelp(*m_useClusterKeyPairCheckBox,
            tr("Otherwise each node keeps the key that it has. Every product pack "
               "contains the same one."));
    m_form.addAdvancedRow()->addField({}, m_useClusterKeyPairCheckBox, u"security/keyPair"_s,
                                      kNoWidthLimit,
                                      [this](const ClusterPlan & /*plan*/) { refresh(); });
    connect(m_useClusterKeyPairCheckBox, &QCheckBox::clicked, this,
            &KeyPairRows::setKeyPairEnabled);
    addKeystoreRow(page);
    m_replaceButton = m_certificateRow->addButton(tr("New key pair..."), u"newKeyPairButton"_s);
    setHelp(*m_replaceButton,
            tr("Creates another key pair in new files. The present keystore is not changed."));
    connect(m_replaceButton, &QPushButton::clicked, this, [this, &page] {
        page.dialogs().confirm(
            tr("Create a new key pair?"),
            tr("If the cluster runs, its publishers must import the new certificate before you "
               "deploy it, and the passwords that its servers have encrypted must be entered "
               "again."),
            tr("&Create key pair"), tr("Cancel"), [this](bool isConfirmed) {
                if (isConfirmed)
                    m_clusterKeys.replaceKeyPair();
            });
    });
}

void KeyPairRows::addKeystoreRow(const PlanPage &page)
{
    FormRow *row = m_form.addAdvancedRow();
    row->addLineEdit({.fieldKey = u"security/keystore"_s,
                      .objectName = u"keystoreEdit"_s,
                      .width = kNoWidthLimit,
                      .placeholder = tr("Optional: your own JKS or PKCS12 file"),
                      .read =
                          [](const ClusterPlan &plan) {
                              return hasKeystoreFile(plan) ? plan.security.keystore : QString();
                          },
                      .write =
                          [](ClusterPlan &plan, const QString &text) {
                              // In the plan, the keystore path "new" means "create a keystore". If
                              // the user types "new" as a file name, store "./new" instead.
                              plan.security.keystore =
                                  text == kNewKeystorePathPlaceholder ? u"./"_s + text : text;
                          }});
    QPushButton *chooseButton = row->addButton(tr("Choose..."), u"chooseKeystoreButton"_s);
    setHelp(*chooseButton, tr("Uses a keystore that you already have."));
    connect(chooseButton, &QPushButton::clicked, this, [this, &page] {
        page.dialogs().openFile(tr("Choose a keystore"),
                                tr("Keystores (*.jks *.p12 *.pfx *.keystore);;All files (*)"),
                                u"keystores"_s, [this](const QString &path) { setKeystore(path); });
    });
}

void KeyPairRows::writeCertificate(CertificateRenewal renewal)
{
    m_showsImportCommand = true;
    m_clusterKeys.createOrRenewKeystore(renewal);
}

void KeyPairRows::setKeystore(const QString &keystore)
{
    m_session.update(tr("change of the keystore"),
                     [&keystore](ClusterPlan &plan) { plan.security.keystore = keystore; });
}

void KeyPairRows::setKeyPairEnabled(bool isKeyPairEnabled)
{
    const QString removed =
        std::exchange(m_keystorePathBeforeDisabling, m_session.plan().security.keystore);
    if (isKeyPairEnabled)
        setKeystore(removed.isEmpty() ? QString(kNewKeystorePathPlaceholder) : removed);
    else
        setKeystore({});
}

void KeyPairRows::refresh()
{
    const bool isKeyPairEnabled = !m_session.plan().security.keystore.isEmpty();
    m_useClusterKeyPairCheckBox->setChecked(isKeyPairEnabled);
    m_stateLabel->setText(keyPairState());
    const KeystoreInspectionResult inspection =
        m_session.packs().keystore.value_or(KeystoreInspectionResult());
    const bool isKeyUsable = hasKeystoreFile(m_session.plan()) && inspection.certificate &&
                             inspection.keyHasKeystorePassword.value_or(false);
    m_renewButton->setVisible(isKeyUsable);
    m_replaceButton->setVisible(hasKeystoreFile(m_session.plan()));
    m_exportButton->setVisible(isKeyUsable);
    m_exportButton->setText(inspection.isPkcs12 ? tr("Convert to JKS") : tr("Export certificate"));
    m_certificateRow->setExplanation(certificateExplanation());
}

QString KeyPairRows::keyPairState() const
{
    if (m_session.plan().security.keystore.isEmpty())
        return tr("Each node keeps the key that it has");
    if (!hasKeystoreFile(m_session.plan()))
        return tr("It is created on the Review page");
    const std::optional<ServerCertificate> certificate =
        m_session.packs().keystore.value_or(KeystoreInspectionResult()).certificate;
    return certificate
               ? tr("Valid until %1").arg(certificate->expiryTime.date().toString(Qt::ISODate))
               : tr("Its certificate has not been read");
}

QString KeyPairRows::certificateExplanation() const
{
    if (m_clusterKeys.isBusy())
        return m_clusterKeys.reasonNotReady();
    if (!hasKeystoreFile(m_session.plan()))
        return m_clusterKeys.errorText();
    const QFileInfo file(
        certificatePathForKeystore(m_session.resolvePath(m_session.plan().security.keystore)));
    if (!m_clusterKeys.errorText().isEmpty() || !m_showsImportCommand || !file.exists())
        return m_clusterKeys.errorText();
    return tr("Copy %1 to each publisher, and import it there:")
               .arg(withTildeForHome(file.filePath())) +
           u'\n' + certificateImportCommand(m_session.plan(), file.fileName());
}

} // namespace das
