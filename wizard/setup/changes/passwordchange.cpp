#include "setup/changes/passwordchange.h"

#include "base/plan/databases.h"
#include "base/plan/secretsfile.h"
#include "frame/connections/connectionstatus.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"
#include "frame/session/rememberedpasswords.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/secondarylabel.h"

#include <QComboBox>
#include <QFormLayout>
#include <QPushButton>

namespace das {

namespace {

constexpr qreal kPasswordPopoverWidthChars = 64;

} // namespace

void keepOldPasswords(PlanSession &session)
{
    SessionPasswords &passwords = session.passwords();
    for (const QString &name : QStringList(passwords.newNames())) {
        const std::optional<QString> old = passwords.replacedValue(name);
        if (!old)
            continue;
        if (generatedPasswordNames(session.plan()).contains(name) && !old->isEmpty()) {
            session.generatedPasswords().replace(name, *old);
        } else {
            passwords.set(name, old->isEmpty() ? std::nullopt : old);
            session.rememberedPasswords().updateKeyringAfterEdit(name);
        }
    }
    passwords.clearNewNames();
}

PasswordChange::PasswordChange(PlanSession &session, QWidget *coveredWidget)
    : Popover(coveredWidget),
      m_session(session),
      m_serviceComboBox(new QComboBox),
      m_passwordField(new MaskedField(u"newPasswordEdit"_s)),
      m_useButton(newButton(tr("Use password"), u"useNewPasswordButton"_s))
{
    setObjectName(u"passwordChange"_s);
    m_serviceComboBox->setObjectName(u"newPasswordServiceBox"_s);
    setHelp(*m_serviceComboBox, tr("The service that gets another password."));
    setHelp(*m_passwordField,
            tr("Takes the place of the saved password. Press Ctrl+E to show it."));
    auto *advice = new SecondaryLabel;
    advice->setObjectName(u"newPasswordAdvice"_s);
    advice->setText(tr("Do not change it on its server yet, or the running nodes lose events. The "
                       "steps of the change say when."));
    m_useButton->setEnabled(false);
    auto *fields = newLayout<QFormLayout>();
    fields->addRow(tr("Service"), m_serviceComboBox);
    fields->addRow(tr("New password"), m_passwordField);
    QPushButton *cancelButton = newButton(tr("Cancel"), u"cancelNewPasswordButton"_s);
    auto *buttons = newLayout<QHBoxLayout>();
    buttons->addStretch();
    buttons->addWidget(cancelButton);
    buttons->addWidget(m_useButton);
    QVBoxLayout *layout = createTitledLayout(tr("Change password"));
    layout->addLayout(fields);
    layout->addWidget(advice, 1);
    layout->addLayout(buttons);
    connect(m_passwordField, &QLineEdit::textChanged, this,
            [this](const QString &text) { m_useButton->setEnabled(!text.isEmpty()); });
    connect(&session, &PlanSession::planReplaced, this, &QWidget::hide);
    connect(cancelButton, &QPushButton::clicked, this, &Popover::closeAndReturnFocus);
    connect(m_useButton, &QPushButton::clicked, this, &PasswordChange::accept);
}

void PasswordChange::open(QWidget *anchor)
{
    const ClusterPlan &plan = m_session.plan();
    QStringList names = databasePasswordNames(plan) + perDatabasePasswordNames(plan);
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        names.append(kSvnPasswordName);
    m_serviceComboBox->clear();
    for (const QString &name : std::as_const(names))
        m_serviceComboBox->addItem(serviceTitlesForPasswords(plan, {name}), name);
    m_passwordField->clear();
    openAt(anchor, Grid(this).chars(kPasswordPopoverWidthChars));
}

void PasswordChange::accept()
{
    if (!m_useButton->isEnabled())
        return;
    const QString name = m_serviceComboBox->currentData().toString();
    m_session.passwords().replace(name, m_passwordField->text());
    m_session.passwords().setIsNew(name, true);
    m_session.rememberedPasswords().updateKeyringAfterEdit(name);
    closeAndReturnFocus();
}

} // namespace das
