#include "setup/changes/passwordchange.h"

#include "base/plan/databases.h"
#include "frame/connections/connectionstatus.h"
#include "frame/session/connectiontests.h"
#include "frame/session/plansession.h"
#include "frame/session/rememberedpasswords.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"

#include <QComboBox>
#include <QFormLayout>
#include <QHideEvent>
#include <QPushButton>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kPasswordPopoverWidthChars = 64;

bool isSuccessfulSignIn(const ProbeReport &report)
{
    return report.check == CheckId::SignIn &&
           (report.status == State::Passed || report.status == State::Warning);
}

} // namespace

PasswordChange::PasswordChange(PlanSession &session, QWidget *coveredWidget)
    : Popover(coveredWidget),
      m_session(session),
      m_serviceComboBox(new QComboBox),
      m_passwordField(new MaskedField(u"newPasswordEdit"_s)),
      m_testStatusLabel(new SecondaryLabel),
      m_testButton(newButton(tr("Test and use"), u"useNewPasswordButton"_s))
{
    setObjectName(u"passwordChange"_s);
    m_serviceComboBox->setObjectName(u"newPasswordServiceBox"_s);
    setHelp(*m_serviceComboBox, tr("The service whose password has changed."));
    setHelp(*m_passwordField,
            tr("Takes the place of the saved password. Press Ctrl+E to show it."));
    m_testStatusLabel->setObjectName(u"newPasswordState"_s);
    m_testStatusLabel->setAlignment(Qt::AlignTop);
    m_testStatusLabel->setMinimumHeight(Grid(this).lines(3));
    auto *fields = newLayout<QFormLayout>();
    fields->addRow(tr("Service"), m_serviceComboBox);
    fields->addRow(tr("New password"), m_passwordField);
    QPushButton *cancelButton = newButton(tr("Cancel"), u"cancelNewPasswordButton"_s);
    auto *buttons = newLayout<QHBoxLayout>();
    buttons->addStretch();
    buttons->addWidget(cancelButton);
    buttons->addWidget(m_testButton);
    QVBoxLayout *layout = createTitledLayout(tr("Change password"));
    layout->addLayout(fields);
    layout->addWidget(m_testStatusLabel, 1);
    layout->addLayout(buttons);
    connect(m_serviceComboBox, &QComboBox::activated, this, &PasswordChange::cancelTest);
    connect(m_passwordField, &QLineEdit::textChanged, this, &PasswordChange::cancelTest);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_displaced.reset();
        hide();
    });
    connect(cancelButton, &QPushButton::clicked, this, &Popover::closeAndReturnFocus);
    connect(m_testButton, &QPushButton::clicked, this, &PasswordChange::accept);
    connect(&session.connectionTests(), &ConnectionTests::changed, this,
            &PasswordChange::showTestResult);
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
    cancelTest();
    openAt(anchor, Grid(this).chars(kPasswordPopoverWidthChars));
}

void PasswordChange::hideEvent(QHideEvent *event)
{
    if (event->spontaneous())
        return;
    hide();
    cancelTest();
}

void PasswordChange::accept()
{
    if (!m_testButton->isEnabled())
        return;
    const QString name = passwordName();
    if (const Secrets &secrets = m_session.passwords().all(); !m_displaced)
        m_displaced = {name, secrets.contains(name) ? std::optional(secrets[name]) : std::nullopt};
    m_session.passwords().set(name, m_passwordField->text());
    ConnectionTests &tests = m_session.connectionTests();
    if (const QStringList missing = tests.missingPasswordNames(testedService()); !missing.isEmpty())
        return showTestStatus(tr("Enter the %1 password too. The test needs it.")
                                  .arg(serviceTitlesForPasswords(m_session.plan(), missing)));
    tests.start(testedService());
    m_isTesting = true;
    showTestStatus(tr("Testing the password..."));
    showTestResult();
}

QString PasswordChange::passwordName() const
{
    return m_serviceComboBox->currentData().toString();
}

ServiceId PasswordChange::testedService() const
{
    return passwordName() == kSvnPasswordName ? ServiceId::Subversion : ServiceId::Databases;
}

void PasswordChange::cancelTest()
{
    m_isTesting = false;
    if (const std::optional<DisplacedPassword> displaced = std::exchange(m_displaced, {}))
        m_session.passwords().set(displaced->name, displaced->password);
    m_testButton->setEnabled(!m_passwordField->text().isEmpty());
    m_testStatusLabel->setText(
        tr("Change the password on its server first. DAS Setup signs in with it, "
           "and the next deployment writes it to the nodes."));
}

void PasswordChange::showTestResult()
{
    const ConnectionTests &tests = m_session.connectionTests();
    if (!m_isTesting || tests.counts(testedService()).runningCount > 0)
        return;
    m_isTesting = false;
    const QList<ProbeReport> reports = tests.reports(testedService());
    const auto failure = std::ranges::find(reports, State::Error, &ProbeReport::status);
    if (failure != reports.end())
        return showTestStatus(
            tr("The test failed, so the nodes keep their password. %1").arg(failure->summary));
    if (std::ranges::none_of(reports, isSuccessfulSignIn))
        return showTestStatus(
            tr("This computer could not sign in, so the nodes keep their password."));
    m_displaced.reset();
    m_session.rememberedPasswords().updateKeyringAfterEdit(passwordName());
    m_session.passwords().setIsNew(passwordName(), true);
    closeAndReturnFocus();
}

void PasswordChange::showTestStatus(const QString &text)
{
    m_testStatusLabel->setText(text);
    growToFitContent();
    announce(*m_testStatusLabel, text);
}

} // namespace das
