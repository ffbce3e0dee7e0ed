#include "deploy/sshfields.h"

#include "deploy/sshdeploytarget.h"
#include "look/grid.h"
#include "widgets/fieldhelp.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpressionValidator>

namespace das {

namespace {

const QString kJavaHomeKey = u"cluster/javaHome"_s;
const QString kSshPortKey = u"ssh/port"_s;

/// Maps the path of each SSH text setting, such as "ssh/user", to its member of SshPlan.
QMap<QString, QString SshPlan::*> sshMembersBySettingPath()
{
    return {{u"ssh/user"_s, &SshPlan::user},
            {u"ssh/keyFile"_s, &SshPlan::keyFile},
            {u"ssh/jumpHost"_s, &SshPlan::jumpHost},
            {u"ssh/owner"_s, &SshPlan::owner}};
}

} // namespace

struct SshFields::Field {
    /// The path of the edited plan setting, such as "ssh/user". Empty for a value that is not
    /// stored in the plan.
    QString planKey;
    QString objectName;
    QString label;
    QString placeholder;
    QString help;
    int columnSpan = 1;
};

SshFields::SshFields(PlanSession &session) : m_session(session)
{
    QGridLayout *grid = DeployTarget::newFieldGrid(this);
    grid->setColumnStretch(1, 4);
    grid->setColumnStretch(3, 2);
    addSignInFields();
    addJumpHostAndPortFields();
    addOwnerAndOptionFields();
    connect(&session, &PlanSession::planChanged, this, &SshFields::load);
    load();
}

QLineEdit *SshFields::addLineEdit(int row, int column, const Field &field)
{
    auto *edit = new QLineEdit;
    edit->setObjectName(field.objectName);
    edit->setPlaceholderText(field.placeholder);
    if (column == 0)
        // The field gets the same width as the password fields below it.
        edit->setMaximumWidth(Grid(this).chars(36));
    setHelp(*edit, field.help);
    auto *label = new QLabel(field.label);
    label->setBuddy(edit);
    auto *grid = qobject_cast<QGridLayout *>(layout());
    grid->addWidget(label, row, column);
    grid->addWidget(edit, row, column + 1, 1, field.columnSpan);
    if (!field.planKey.isEmpty()) {
        m_lineEditBySettingPath.insert(field.planKey, edit);
        connect(edit, &QLineEdit::textEdited, this, [this, key = field.planKey] { store(key); });
        connect(edit, &QLineEdit::editingFinished, &m_session, &PlanSession::endUndoMerging);
    }
    return edit;
}

void SshFields::addSignInFields()
{
    const QString defaultPlaceholder = SshDeployTarget::tr("from your SSH configuration");
    addLineEdit(
        0, 0,
        {u"ssh/user"_s, u"sshDeployUserEdit"_s, SshDeployTarget::tr("SSH us&er"),
         defaultPlaceholder,
         SshDeployTarget::tr("The user who signs in to the hosts. Leave it empty to use your SSH "
                             "configuration.")});
    addLineEdit(
        0, 2,
        {u"ssh/keyFile"_s, u"sshDeployKeyFileEdit"_s, SshDeployTarget::tr("Key &file"),
         defaultPlaceholder,
         SshDeployTarget::tr("The path of your private SSH key. It may be relative to the plan "
                             "file. Leave it empty to use your SSH agent and configuration."),
         3});
    QLineEdit *password = addLineEdit(
        1, 0,
        {QString(), u"sshDeployPasswordEdit"_s, SshDeployTarget::tr("SSH pass&word"),
         SshDeployTarget::tr("if SSH or sudo needs one"),
         SshDeployTarget::tr("The password of the SSH user, for signing in and for sudo. It is not "
                             "saved.")});
    password->setEchoMode(QLineEdit::Password);
    connect(password, &QLineEdit::textEdited, this, [this](const QString &text) {
        DeploymentState::of(m_session).setPassword(PasswordKind::Ssh, text);
        emit passwordEdited();
    });
}

void SshFields::addJumpHostAndPortFields()
{
    addLineEdit(
        1, 2,
        {u"ssh/jumpHost"_s, u"sshDeployJumpHostEdit"_s, SshDeployTarget::tr("&Jump host"),
         SshDeployTarget::tr("optional"),
         SshDeployTarget::tr("The host through which this computer reaches the nodes, such as "
                             "admin@gateway:2222. Leave it empty to use your SSH "
                             "configuration.")});
    QLineEdit *port = addLineEdit(
        1, 4,
        {kSshPortKey, u"sshDeployPortEdit"_s, SshDeployTarget::tr("SS&H port"), u"22"_s,
         SshDeployTarget::tr("The SSH port of the nodes' hosts. Leave it empty to use your "
                             "SSH configuration.")});
    port->setValidator(new QRegularExpressionValidator(QRegularExpression(u"[0-9]{0,5}"_s), port));
    port->setMaximumWidth(Grid(this).chars(8));
}

void SshFields::addOwnerAndOptionFields()
{
    addLineEdit(
        2, 0,
        {u"ssh/owner"_s, u"sshDeployOwnerEdit"_s, SshDeployTarget::tr("Run ser&vers as"),
         SshDeployTarget::tr("owner of the folder"),
         SshDeployTarget::tr(
             "The user who owns the installation folders and runs the "
             "servers. DAS Setup changes to this user with sudo. Leave it empty if the SSH user "
             "owns the folders or is root: each server then runs as the owner of its folder.")});
    m_createDatabasesCheckBox = new QCheckBox(SshDeployTarget::tr("Create d&atabases and tables"));
    m_createDatabasesCheckBox->setObjectName(u"sshDeployDatabasesCheck"_s);
    m_createDatabasesCheckBox->setChecked(true);
    setHelp(*m_createDatabasesCheckBox,
            SshDeployTarget::tr("Creates missing databases and tables before the first start. This "
                                "computer must reach the database server."));
    auto *grid = qobject_cast<QGridLayout *>(layout());
    grid->addWidget(m_createDatabasesCheckBox, 2, 2, 1, 4, Qt::AlignLeft);
    addLineEdit(
        3, 0,
        {kJavaHomeKey, u"javaHomeEdit"_s, SshDeployTarget::tr("Java ho&me"),
         SshDeployTarget::tr("the Java of that user"),
         SshDeployTarget::tr("The folder of the JDK on the hosts, which contains bin/java. Leave "
                             "it empty to use the Java of the user who runs the servers.")});
    m_closeEventPortsCheckBox =
        new QCheckBox(SshDeployTarget::tr("Close the event &ports while a receiver restarts"));
    m_closeEventPortsCheckBox->setObjectName(u"sshDeployEventPortsCheck"_s);
    setHelp(*m_closeEventPortsCheckBox,
            SshDeployTarget::tr(
                "A restarting receiver accepts events and loses them. A temporary firewall "
                "rule keeps clients away until it stores events again. It needs "
                "root, and nft or iptables on the host."));
    grid->addWidget(m_closeEventPortsCheckBox, 3, 2, 1, 4, Qt::AlignLeft);
}

void SshFields::load()
{
    const SshPlan &ssh = m_session.plan().ssh;
    const auto settings = sshMembersBySettingPath();
    for (const auto &[key, member] : settings.asKeyValueRange()) {
        if (m_lineEditBySettingPath[key]->text().trimmed() != ssh.*member)
            m_lineEditBySettingPath[key]->setText(ssh.*member);
    }
    if (QLineEdit *java = m_lineEditBySettingPath[kJavaHomeKey];
        java->text().trimmed() != m_session.plan().cluster.javaHome)
        java->setText(m_session.plan().cluster.javaHome);
    if (QLineEdit *port = m_lineEditBySettingPath[kSshPortKey]; port->text().toInt() != ssh.port)
        port->setText(ssh.port == 0 ? QString() : QString::number(ssh.port));
}

void SshFields::store(const QString &planKey)
{
    const QString text = m_lineEditBySettingPath[planKey]->text().trimmed();
    const auto change = [&](ClusterPlan &plan) {
        if (planKey == kSshPortKey)
            plan.ssh.port = text.toInt();
        else if (planKey == kJavaHomeKey)
            plan.cluster.javaHome = text;
        else
            plan.ssh.*sshMembersBySettingPath().value(planKey) = text;
    };
    m_session.update(SshDeployTarget::tr("change of the SSH settings"), change, planKey);
}

bool SshFields::createsDatabases() const
{
    return m_createDatabasesCheckBox->isChecked();
}

bool SshFields::closesEventPorts() const
{
    return m_closeEventPortsCheckBox->isChecked();
}

QWidget *SshFields::fieldForSetting(const QString &planKey) const
{
    return m_lineEditBySettingPath.value(planKey);
}

} // namespace das
