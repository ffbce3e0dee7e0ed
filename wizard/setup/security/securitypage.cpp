#include "setup/security/securitypage.h"

#include "base/plan/databases.h"
#include "base/plan/secretsfile.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/generatedpasswords.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/form.h"
#include "frame/widgets/passwordfield.h"
#include "setup/security/keypairrows.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace das {

namespace {

/// The fields of the Security page. Here the user replaces WSO2's default administrator password
/// and key pair, which are the same in every download.
class SecurityForm : public Form {
    Q_DECLARE_TR_FUNCTIONS(das::SecurityForm)

public:
    SecurityForm(PlanSession &session, PlanPage &page);

private:
    /// Adds a form row for the administrator password or the keystore password; `name` says which.
    /// The row is visible only while the plan needs that password. `objectName` is the prefix for
    /// the object names of the row's widgets.
    void addPasswordRow(const QString &label, const QString &name, const QString &objectName);
};

SecurityForm::SecurityForm(PlanSession &session, PlanPage &page) : Form(session, &page)
{
    FormRow *row = addRow();
    row->addCheckBox(u"security/ownAdminLogin"_s, u"ownAdminPasswordCheck"_s);
    row->setExplanation(tr("The servers take the password at the cluster's first start. After "
                           "that, change it in the management console first, and then here."));
    addPasswordRow(tr("&Password"), kAdminPasswordName, u"adminPassword"_s);
    addGap();
    auto *keyPairRows = new KeyPairRows(*this, page);
    addPasswordRow(tr("Keystore password"), kKeystorePasswordName, u"keystorePassword"_s);
    keyPairRows->addCertificateRow();
}

void SecurityForm::addPasswordRow(const QString &label, const QString &name,
                                  const QString &objectName)
{
    FormRow *row = addRow();
    auto *field = new PasswordField(session(), name, objectName + u"Edit"_s);
    row->addField(label, field, planKeyForPassword(name), kNameFieldWidthChars,
                  [row, name](const ClusterPlan &plan) {
                      // Hide the keystore password until the keystore file exists, because the
                      // password is generated together with the file.
                      row->setVisible(name == kKeystorePasswordName
                                          ? hasKeystoreFile(plan)
                                          : generatedPasswordNames(plan).contains(name));
                  });
    if (name == kAdminPasswordName)
        connect(field, &PasswordField::passwordEdited, this, [this, field] {
            const bool mayBeDeployed =
                !session().isNew() || session().deploymentState().isKnownAsDeployed();
            session().setPasswordIsNew(kAdminPasswordName,
                                       mayBeDeployed && !field->text().isEmpty());
        });
    QPushButton *copyButton = row->addButton(tr("Copy"), objectName + u"CopyButton"_s);
    setHelp(*copyButton, tr("Copies the password to the clipboard."));
    connect(copyButton, &QPushButton::clicked, this,
            [field] { copyPasswordToClipboard(field->text()); });
    GeneratedPasswords &passwords = session().generatedPasswords();
    const auto updateCopyButtonAndExplanation = [this, row, copyButton, name, &passwords] {
        copyButton->setEnabled(session().secrets().contains(name));
        row->setExplanation(passwords.storageLocationMessage(name));
    };
    connect(&passwords, &GeneratedPasswords::changed, this, updateCopyButtonAndExplanation);
    updateCopyButtonAndExplanation();
}

} // namespace

SecurityPage::SecurityPage(PlanSession &session)
    : PlanPage(session, u"security"_s,
               tr("Replace the password and the key that are the same in every download.")),
      m_securityForm(new SecurityForm(session, *this))
{
    body()->addWidget(m_securityForm, 1);
}

QString SecurityPage::helpText() const
{
    return tr("Every download from WSO2 has the same administrator password and the same private "
              "key, so anyone can know them. For a new cluster, DAS Setup generates both. Deployed "
              "nodes keep theirs until you ask for a change.");
}

bool SecurityPage::focusField(const QString &planKey)
{
    return m_securityForm->focusField(planKey);
}

void SecurityPage::load(const ClusterPlan &plan)
{
    m_securityForm->load(plan);
}

} // namespace das
