#include "setup/security/keypairrows.h"

#include "base/pack/keytool.h"
#include "frame/page/planpage.h"
#include "frame/session/clusterkeys.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/form.h"

#include <QCheckBox>
#include <QFileInfo>
#include <QLabel>
#include <QPushButton>

namespace das {

KeyPairRows::KeyPairRows(Form &form, const PlanPage &page)
    : QObject(&form),
      m_form(form),
      m_session(form.session()),
      m_clusterKeys(form.session().clusterKeys()),
      m_useClusterKeyPairCheckBox(new QCheckBox(tr("Give the cluster its own ke&y pair"))),
      m_useClusterKeyPairRow(form.addRow())
{
    m_useClusterKeyPairCheckBox->setObjectName(u"ownKeyPairCheck"_s);
    setHelp(*m_useClusterKeyPairCheckBox,
            tr("Otherwise each node keeps the key that it has. Every product pack "
               "contains the same one."));
    m_useClusterKeyPairRow->addField({}, m_useClusterKeyPairCheckBox, u"security/keyPair"_s,
                                     kNoWidthLimit,
                                     [this](const ClusterPlan & /*plan*/) { refresh(); });
    connect(m_useClusterKeyPairCheckBox, &QCheckBox::clicked, this,
            &KeyPairRows::setKeyPairEnabled);
    connect(&m_session, &PlanSession::planReplaced, this,
            [this] { m_keystorePathBeforeDisabling.clear(); });
    connect(&m_clusterKeys, &ClusterKeys::changed, this, &KeyPairRows::refresh);
    addKeystoreRow(page);
}

void KeyPairRows::addKeystoreRow(const PlanPage &page)
{
    FormRow *row = m_form.addRow();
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

void KeyPairRows::addCertificateRow()
{
    m_certificateRow = m_form.addRow();
    QPushButton *renewButton = newButton(tr("Renew certificate"), u"renewCertificateButton"_s);
    setHelp(*renewButton, tr("Creates a new certificate for the same key, with the names of all "
                             "nodes. The next deployment or bundle installs it."));
    m_certificateRow->addField(tr("Certificate"), renewButton, u"security/certificate"_s,
                               kUserNameFieldWidthChars);
    renewButton->setAccessibleName(renewButton->text());
    m_exportButton = m_certificateRow->addButton({}, u"exportCertificateButton"_s);
    setHelp(*m_exportButton, tr("Writes the certificate file for publishers beside the keystore. "
                                "A PKCS12 keystore is first copied into the JKS format."));
    m_certificateRow->explanation()->setTextInteractionFlags(Qt::TextSelectableByMouse);
    connect(renewButton, &QPushButton::clicked, this,
            [this] { m_clusterKeys.createOrRenewKeystore(CertificateRenewal::Renew); });
    connect(m_exportButton, &QPushButton::clicked, this,
            [this] { m_clusterKeys.createOrRenewKeystore(CertificateRenewal::Keep); });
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
    m_useClusterKeyPairCheckBox->setEnabled(
        isKeyPairEnabled || !m_keystorePathBeforeDisabling.isEmpty() || findKeytool().has_value());
    m_useClusterKeyPairRow->setExplanation(keyPairExplanation());
    const KeystoreInspectionResult inspection =
        m_session.packs().keystore.value_or(KeystoreInspectionResult());
    m_certificateRow->setVisible(hasKeystoreFile(m_session.plan()) && inspection.certificate &&
                                 inspection.keyHasKeystorePassword.value_or(false));
    m_exportButton->setText(inspection.isPkcs12 ? tr("Convert to JKS") : tr("Export certificate"));
    m_certificateRow->setExplanation(certificateExplanation());
}

QString KeyPairRows::keyPairExplanation() const
{
    if (hasKeystoreFile(m_session.plan()))
        return tr("All nodes get this keystore. Keep it private, and back it up.");
    if (const Result<QString> keytool = findKeytool(); !keytool)
        return keytool.error().message + u'.';
    if (m_session.plan().security.keystore.isEmpty())
        return tr("Each node keeps the key that it has.");
    return m_clusterKeys.errorText().isEmpty()
               ? tr("The key pair is created beside the plan when you reach the Review page.")
               : m_clusterKeys.errorText();
}

QString KeyPairRows::certificateExplanation() const
{
    if (m_clusterKeys.isBusy())
        return m_clusterKeys.reasonNotReady();
    const std::optional<ServerCertificate> certificate =
        m_session.packs().keystore.value_or(KeystoreInspectionResult()).certificate;
    if (!m_clusterKeys.errorText().isEmpty() || !certificate)
        return m_clusterKeys.errorText();
    const QString validUntilText =
        tr("It is valid until %1.").arg(certificate->expiryTime.date().toString(Qt::ISODate));
    const QFileInfo file(
        certificatePathForKeystore(m_session.resolvePath(m_session.plan().security.keystore)));
    if (!file.exists())
        return validUntilText;
    return validUntilText + u' ' +
           tr("Copy %1 to each publisher, and import it there:").arg(file.filePath()) + u'\n' +
           certificateImportCommand(m_session.plan(), file.fileName());
}

} // namespace das
