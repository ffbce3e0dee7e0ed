#include "setup/security/securitypage.h"

#include "base/plan/databases.h"
#include "base/plan/secretsfile.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/recentplans.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/form.h"
#include "frame/widgets/passwordfield.h"
#include "setup/rules/safevalues.h"
#include "setup/security/keypairrows.h"
#include "setup/security/savedpasswordchange.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

/// The fields of the Security page. Here the user replaces WSO2's default administrator password
/// and key pair, which are the same in every download.
class SecurityForm : public Form {
    Q_DECLARE_TR_FUNCTIONS(das::SecurityForm)

public:
    SecurityForm(PlanSession &session, PlanPage &page);

private:
    /// Fills `row` with the generated password `name`.
    /// The row is visible only while the plan needs that password. `objectName` is the prefix for
    /// the object names of the row's widgets.
    void fillPasswordRow(FormRow *row, const QString &label, const QString &name,
                         const QString &objectName);
    void markPasswordAsNew(const QString &name);
    void openOptionsIfNeeded();

    PlanPage &m_page;
    bool m_areOptionsNeeded = false;
};

SecurityForm::SecurityForm(PlanSession &session, PlanPage &page)
    : Form(session, &page),
      m_page(page)
{
    fillPasswordRow(addRow(), tr("Administrator &password"), kAdminPasswordName,
                    u"adminPassword"_s);
    auto *keyPairRows = new KeyPairRows(*this);
    addGap();
    addAdvancedSection(tr("Your own keystore, the cluster password, and JMX or other ports"));
    addAdvancedRow()->addSetting(u"security/ownAdminLogin"_s, u"ownAdminPasswordCheck"_s);
    keyPairRows->addAdvancedRows(page);
    fillPasswordRow(addAdvancedRow(), tr("Keystore password"), kKeystorePasswordName,
                    u"keystorePassword"_s);
    addAdvancedRow()->addSetting(u"security/ownClusterLogin"_s);
    fillPasswordRow(addAdvancedRow(), tr("Cluster password"), kClusterPasswordName,
                    u"clusterPassword"_s);
    for (const QString &key : {u"closeJmx"_s, u"closePlainHttp"_s, u"closeSparkPage"_s,
                               u"closeUnusedServers"_s, u"privateFiles"_s})
        addAdvancedRow()->addSetting(u"security/"_s + key);
    connect(&page, &PlanPage::widgetsReloaded, this, &SecurityForm::openOptionsIfNeeded);
}

void SecurityForm::fillPasswordRow(FormRow *row, const QString &label, const QString &name,
                                   const QString &objectName)
{
    auto *field = new PasswordField(session(), name, objectName + u"Edit"_s);
    row->addField(label, field, planKeyForPassword(name), kNameFieldWidthChars,
                  [row, name](const ClusterPlan &plan) {
                      // Hide the keystore password until the keystore file exists, because the
                      // password is generated together with the file.
                      row->setVisible(name == kKeystorePasswordName
                                          ? hasKeystoreFile(plan)
                                          : generatedPasswordNames(plan).contains(name));
                  });
    QPushButton *copyButton = row->addButton(tr("Copy"), objectName + u"CopyButton"_s);
    setHelp(*copyButton, tr("Copies the password to the clipboard."));
    connect(copyButton, &QPushButton::clicked, this,
            [field] { copyPasswordToClipboard(field->text()); });
    QPushButton *changeButton = row->addButton(tr("Change..."), objectName + u"ChangeButton"_s);
    setHelp(*changeButton, tr("Replaces the saved password. The previous one is kept."));
    auto *change = new SavedPasswordChange(session(), name, objectName + u"Change"_s, &m_page);
    connect(changeButton, &QPushButton::clicked, change, [change, field] { change->open(field); });
    if (name != kKeystorePasswordName) {
        const auto markAsNew = [this, name] { markPasswordAsNew(name); };
        connect(field, &PasswordField::passwordEdited, this, markAsNew);
        connect(change, &SavedPasswordChange::passwordChanged, this, markAsNew);
    }
    GeneratedPasswords &passwords = session().generatedPasswords();
    const auto updateButtonsAndExplanation = [=, this, &passwords] {
        copyButton->setEnabled(session().passwords().all().contains(name));
        changeButton->setVisible(passwords.isProtected(name));
        row->setExplanation(name == kClusterPasswordName && passwords.canGenerate(name)
                                ? tr("It is generated on the Review page.")
                                : passwords.storageLocationMessage(name));
    };
    connect(&passwords, &GeneratedPasswords::changed, this, updateButtonsAndExplanation);
    updateButtonsAndExplanation();
}

/// Makes the next deployment replace the password that the nodes have, if they may have one.
void SecurityForm::markPasswordAsNew(const QString &name)
{
    const bool mayBeDeployed = !session().isNew() ||
                               session().deploymentState().isKnownAsDeployed() ||
                               rememberedLastOutput(session().filePath()) != PlanOutput::None;
    session().passwords().setIsNew(name,
                                   mayBeDeployed && session().passwords().all().contains(name));
}

/// Opens "More options" when it begins to hide a box that is cleared, or a password that is needed.
void SecurityForm::openOptionsIfNeeded()
{
    const ClusterPlan &plan = session().plan();
    const bool areNeeded =
        !plan.security.hasCustomAdminPassword || plan.security.keystore.isEmpty() ||
        (hasKeystoreFile(plan) && !session().passwords().all().contains(kKeystorePasswordName));
    if (!std::exchange(m_areOptionsNeeded, areNeeded) && areNeeded)
        openAdvancedSection();
}

} // namespace

SecurityPage::SecurityPage(PlanSession &session)
    : PlanPage(session, u"security"_s,
               tr("Replace the password and the key that are the same in every download.")),
      m_securityForm(new SecurityForm(session, *this))
{
    addIssueList({kSafeValuesKey}, u"safeValuesFindings"_s);
    body()->addWidget(m_securityForm, 1);
    connect(&session.passwords(), &SessionPasswords::changed, this, &PlanPage::statusChanged);
}

StepStatus SecurityPage::status() const
{
    // Nodes that are installed keep their passwords, so this computer needs none.
    if (session().deploymentState().isKnownAsDeployed() ||
        std::ranges::any_of(plan().nodes, &NodePlan::wasImported))
        return {};
    const Secrets &secrets = session().passwords().all();
    if ((plan().security.hasCustomAdminPassword && !secrets.contains(kAdminPasswordName)) ||
        (hasKeystoreFile(plan()) && !secrets.contains(kKeystorePasswordName)))
        return {.summary = tr("Needs a password"), .state = State::NotChecked};
    return {};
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
