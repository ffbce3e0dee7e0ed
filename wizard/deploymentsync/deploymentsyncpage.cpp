#include "deploymentsync/deploymentsyncpage.h"

#include "connections/connectionpanel.h"
#include "connections/connectionstatus.h"
#include "product/jarbutton.h"
#include "widgets/choicecard.h"
#include "widgets/controls.h"
#include "widgets/form.h"
#include "widgets/issuestrip.h"
#include "widgets/passwordfield.h"
#include "widgets/pathlist.h"
#include "widgets/remembercheck.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QRadioButton>

namespace das {

namespace {

constexpr int kJarRows = 3; ///< more scroll
const QString kKind = u"deploymentSync/kind"_s;
const QString kCommitter = u"deploymentSync/autoCommitNode"_s;

/// The nodes that may commit; receivers, the usual choice, come first.
QStringList committers(const ClusterPlan &plan)
{
    QStringList receivers;
    QStringList others;
    for (const NodePlan &node : plan.nodes)
        (node.roles.testFlag(Role::Receiver) ? receivers : others).append(node.id);
    return receivers + others;
}

} // namespace

DeploymentSyncPage::DeploymentSyncPage(PlanSession &session)
    : PlanPage(session, u"deployment-synchronizer"_s,
               tr("Keeps deployed artifacts in sync on all nodes, through a "
                  "Subversion (SVN) repository.")),
      m_form(addForm())
{
    addCards();
    m_form->addGap();
    addRepositoryRows();
    addJarRow();
    addCommitterRow();
    m_connection =
        addConnectionPanel({.probes = {u"svn"_s}, .untouched = tr("Nothing was committed.")});
    m_svnParts.append(m_connection);
    m_form->addWidget(newIssueStrip({kKind}, u"syncFindings"_s));
    m_form->addWidget(new QWidget, 1); // takes the room that the cards would share
    headerButtons()->insertWidget(0, new JarButton(*this, session), 0, Qt::AlignBottom);
}

StepStatus DeploymentSyncPage::status() const
{
    const DeploymentSyncPlan &sync = plan().deploymentSync;
    if (sync.kind == SyncKind::None)
        return {.summary = tr("None")};
    const QString summary =
        sync.autoCommitNode.isEmpty() ? tr("SVN") : tr("SVN, %1 commits").arg(sync.autoCommitNode);
    return withFailedTests({.summary = summary}, m_connection->counts());
}

bool DeploymentSyncPage::focusField(const QString &where)
{
    if (where == kKind) {
        (m_svn->isChosen() ? m_svn : m_none)->button()->setFocus(Qt::OtherFocusReason);
        return true;
    }
    return m_form->focusField(where);
}

QString DeploymentSyncPage::helpText() const
{
    return tr("Deploy your artifacts on one node. It commits them to Subversion, and the others "
              "check them out every minute. The password is not saved in the plan, but you can "
              "save it in the keyring.");
}

void DeploymentSyncPage::load(const ClusterPlan &plan)
{
    const bool isSvn = plan.deploymentSync.kind == SyncKind::Svn;
    (isSvn ? m_svn : m_none)->setChosen(true);
    for (QWidget *part : std::as_const(m_svnParts))
        part->setVisible(isSvn);
    m_form->load(plan);
}

void DeploymentSyncPage::addCards()
{
    m_svn = new ChoiceCard(tr("&Subversion"),
                           tr("One node commits, all others update every minute."), u"svnRadio"_s);
    m_none = new ChoiceCard(tr("N&one"),
                            tr("Fine to begin with: you deploy each artifact on every node."),
                            u"noSyncRadio"_s);
    connect(m_svn, &ChoiceCard::chosen, this, [this] { choose(SyncKind::Svn); });
    connect(m_none, &ChoiceCard::chosen, this, [this] { choose(SyncKind::None); });
    m_form->addLayout(ChoiceCard::createRow({m_svn, m_none}));
}

void DeploymentSyncPage::addRepositoryRows()
{
    FormRow *row = m_form->addRow();
    row->addLineEdit({u"deploymentSync/url"_s, u"svnUrlEdit"_s, kFullWidth});
    m_svnParts.append(row);

    row = m_form->addRow();
    row->addCheckBox(u"deploymentSync/appendTenantId"_s, u"appendTenantIdCheck"_s);
    m_svnParts.append(row);

    row = m_form->addRow();
    row->addLineEdit({u"deploymentSync/user"_s, u"svnUserEdit"_s, kUserWidth});
    row->addField(tr("Pass&word"),
                  new PasswordField(session(), kSvnPasswordName, u"svnPasswordEdit"_s),
                  u"svn/password"_s, kUserWidth);
    addRememberCheck(*row, session(), kSvnPasswordName, u"svnRememberCheck"_s);
    m_svnParts.append(row);
}

void DeploymentSyncPage::addJarRow()
{
    FormRow *row = m_form->addRow();
    m_jars = new PathList(
        u"clientJar"_s, kJarRows,
        {.accessibleName = tr("SVN client libraries"),
         .addButtonText = tr("&Choose..."),
         .addButtonAccessibleName = tr("Choose an SVN client library to add"),
         .help = tr("SVNKit and Trilead (jar files). Product packs do not include them.")});
    row->addField(
        tr("SVN client &libraries"), m_jars, u"deploymentSync/clientJars"_s, kFullWidth,
        [this](const ClusterPlan &plan) { m_jars->setPaths(plan.deploymentSync.clientJars); });
    row->setExplanation(tr("Without them, nothing is synchronized."));
    connect(m_jars, &PathList::addRequested, this, &DeploymentSyncPage::addClientJar);
    connect(m_jars, &PathList::removed, this, [this](const QStringList &left) {
        session().update(tr("removal of an SVN client library"),
                         [&left](ClusterPlan &plan) { plan.deploymentSync.clientJars = left; });
    });
    m_svnParts.append(row);
}

void DeploymentSyncPage::addCommitterRow()
{
    FormRow *row = m_form->addRow();
    row->addComboBox(
        {.fieldKey = kCommitter,
         .objectName = u"committerBox"_s,
         .width = kUserWidth,
         .choices = committers,
         .read =
             [](const ClusterPlan &plan) {
                 return int(committers(plan).indexOf(plan.deploymentSync.autoCommitNode));
             },
         .write = [](ClusterPlan &plan,
                     int index) { plan.deploymentSync.autoCommitNode = committers(plan)[index]; }});
    row->setExplanation(tr("Deploy artifacts on this node. It is usually a receiver."));
    m_svnParts.append(row);
}

void DeploymentSyncPage::choose(SyncKind kind)
{
    session().update(tr("change of the deployment synchronizer"), [kind](ClusterPlan &plan) {
        plan.deploymentSync.kind = kind;
        const QList<NodePlan> receivers = plan.nodesWith(Role::Receiver);
        if (kind == SyncKind::Svn && plan.deploymentSync.autoCommitNode.isEmpty() &&
            !receivers.isEmpty())
            plan.deploymentSync.autoCommitNode = receivers.first().id;
    });
}

void DeploymentSyncPage::addClientJar()
{
    dialogs().openFile(tr("Choose an SVN client library"), tr("Java archives (*.jar)"), u"jars"_s,
                       [this](const QString &path) {
                           session().update(tr("new SVN client library"),
                                            [&path](ClusterPlan &plan) {
                                                QStringList &jars = plan.deploymentSync.clientJars;
                                                if (!jars.contains(path))
                                                    jars.append(path);
                                            });
                       });
}

} // namespace das
