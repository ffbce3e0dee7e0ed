#include "setup/deploymentsync/deploymentsyncpage.h"

#include "base/plan/senturls.h"
#include "base/support/text.h"
#include "frame/connections/connectionpanel.h"
#include "frame/look/grid.h"
#include "frame/widgets/choicecard.h"
#include "frame/widgets/form.h"
#include "frame/widgets/inputbar.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/pathlist.h"
#include "frame/widgets/rememberpasswordcheckbox.h"
#include "setup/product/missingjars.h"
#include "setup/services/probe.h"

#include <QHBoxLayout>
#include <QRadioButton>

namespace das {

namespace {

/// The list of SVN client libraries shows at most this many rows, and scrolls if it has more.
constexpr int kMaxVisibleJarRows = 3;
const QString kSyncKindKey = u"deploymentSync/kind"_s;
const QString kClientJarsKey = u"deploymentSync/clientJars"_s;
const QString kSvnCommitNodeKey = u"deploymentSync/autoCommitNode"_s;

/// Returns all node IDs for the combo box that chooses which node commits to Subversion. Event
/// receiver nodes come first, because they are the usual choice.
QStringList nodeIdsForSvnCommitterChoice(const ClusterPlan &plan)
{
    QStringList receiverNodeIds;
    QStringList nonReceiverNodeIds;
    for (const NodePlan &node : plan.nodes)
        (node.roles.testFlag(Role::Receiver) ? receiverNodeIds : nonReceiverNodeIds)
            .append(node.id);
    return receiverNodeIds + nonReceiverNodeIds;
}

} // namespace

DeploymentSyncPage::DeploymentSyncPage(PlanSession &session)
    : PlanPage(session, u"deployment-synchronizer"_s,
               tr("Keeps deployed artifacts in sync on all nodes, through a "
                  "Subversion (SVN) repository.")),
      m_inputBar(new InputBar(session))
{
    addSyncKindCards();
    body()->addWidget(m_inputBar);
    m_form = addForm();
    const InputHandler handler = [this](const SentInput &input) { return takeInput(input); };
    m_form->setUrlHandler(handler);
    new InputFilter(*this, handler);
    addRepositoryRows();
    addSvnCommitNodeRow();
    m_svnWidgets.append(m_form->addAdvancedSection(tr("Tenant folders, client libraries")));
    m_form->addAdvancedRow()->addSetting(u"deploymentSync/appendTenantId"_s,
                                         u"appendTenantIdCheck"_s);
    m_plainHttpRow = m_form->addAdvancedRow();
    m_plainHttpRow->addSetting(u"deploymentSync/allowPlainHttp"_s, u"plainHttpCheck"_s);
    addJarRow();
    m_connectionTestPanel = addConnectionPanel(ServiceId::Subversion);
    auto *missingJars = new MissingJars(*this, session, MissingJars::Kind::SvnLibraries);
    missingJars->reportIn(*m_connectionTestPanel);
    // The panel lists the issues of the client libraries, so that they do not open "More options".
    m_form->setIssueExclusionFilter(
        [](const Issue &issue) { return issue.where == kClientJarsKey; });
    body()->addStretch(1);
}

StepStatus DeploymentSyncPage::status() const
{
    const DeploymentSyncPlan &sync = plan().deploymentSync;
    if (sync.kind == DeploymentSyncKind::None)
        return {.summary = tr("None")};
    const QString summary = sync.autoCommitNodeId.isEmpty()
                                ? tr("SVN")
                                : tr("SVN, %1 commits").arg(sync.autoCommitNodeId);
    return statusWithTests(summary);
}

bool DeploymentSyncPage::focusField(const QString &settingPath)
{
    if (settingPath == kSyncKindKey) {
        (m_svnCard->button()->isChecked() ? m_svnCard : m_noSyncCard)
            ->button()
            ->setFocus(Qt::OtherFocusReason);
        return true;
    }
    return m_form->focusField(settingPath);
}

QString DeploymentSyncPage::helpText() const
{
    return tr("Deploy your artifacts on one node. It commits them to Subversion, and the others "
              "check them out every minute. The password is not saved in the plan, but you can "
              "save it in the keyring.");
}

void DeploymentSyncPage::load(const ClusterPlan &plan)
{
    const bool isSvn = plan.deploymentSync.kind == DeploymentSyncKind::Svn;
    (isSvn ? m_svnCard : m_noSyncCard)->setChosen(true);
    for (QWidget *widget : std::as_const(m_svnWidgets))
        widget->setVisible(isSvn);
    m_plainHttpRow->setVisible(usesPlainHttp(plan.deploymentSync));
    m_connectionTestPanel->setServiceUsed(isSvn);
    m_connectionTestPanel->setIssueSettings(isSvn ? QStringList{kSyncKindKey, kClientJarsKey}
                                                  : QStringList());
    m_form->load(plan);
}

bool DeploymentSyncPage::takeInput(const SentInput &input)
{
    const QList<UrlWithCredentials> urls = findRepositoryUrls(input.text);
    if (urls.isEmpty() && (input.isForTextField() || !input.paths.isEmpty()))
        return false;
    const Result<UrlWithCredentials> url = onlyUrl(urls);
    if (!url) {
        m_inputBar->showFailure(url.error());
        return !input.isTyped;
    }
    if (input.target == m_urlEdit && url->url == input.text)
        return false; // There is nothing to take apart.
    m_inputBar->take(input, [&] {
        setSyncKind(DeploymentSyncKind::Svn);
        session().update({}, [&url](ClusterPlan &plan) {
            plan.deploymentSync.url = url->url;
            if (!url->user.isEmpty())
                plan.deploymentSync.user = url->user;
        });
        return takenFromUrl({tr("repository")}, *url, kSvnPasswordName);
    });
    return true;
}

void DeploymentSyncPage::addSyncKindCards()
{
    m_svnCard = new ChoiceCard(
        tr("&Subversion"), tr("One node commits, all others update every minute."), u"svnRadio"_s);
    m_noSyncCard =
        new ChoiceCard(tr("N&one"), tr("Simplest option. You deploy each artifact on every node."),
                       u"noSyncRadio"_s);
    connect(m_svnCard, &ChoiceCard::chosen, this, [this] {
        setSyncKind(DeploymentSyncKind::Svn);
        focusField(u"deploymentSync/url"_s);
    });
    connect(m_noSyncCard, &ChoiceCard::chosen, this,
            [this] { setSyncKind(DeploymentSyncKind::None); });
    body()->addLayout(ChoiceCard::createRow({m_svnCard, m_noSyncCard}));
    body()->addSpacing(Grid(this).lines(1.0 / 2));
}

void DeploymentSyncPage::addRepositoryRows()
{
    FormRow *row = m_form->addRow();
    m_urlEdit = row->addLineEdit({u"deploymentSync/url"_s, u"svnUrlEdit"_s, kNoWidthLimit});
    m_svnWidgets.append(row);

    row = m_form->addRow();
    row->addLineEdit({u"deploymentSync/user"_s, u"svnUserEdit"_s, kUserNameFieldWidthChars});
    row->addField(tr("Pass&word"),
                  new PasswordField(session(), kSvnPasswordName, u"svnPasswordEdit"_s),
                  u"svn/password"_s, kUserNameFieldWidthChars);
    row->addWidgetBelow(
        new RememberPasswordCheckBox(session(), kSvnPasswordName, u"svnRememberCheck"_s, *row));
    m_svnWidgets.append(row);
}

void DeploymentSyncPage::addJarRow()
{
    FormRow *row = m_form->addAdvancedRow();
    m_svnLibraryList = new PathList(
        u"clientJar"_s, kMaxVisibleJarRows,
        {.accessibleName = Text::tr("SVN client libraries"),
         .addButtonText = tr("&Choose..."),
         .addButtonAccessibleName = tr("Choose an SVN client library to add"),
         .help = tr("SVNKit and Trilead (jar files). Product packs do not include them.")});
    row->addField(tr("SVN client &libraries"), m_svnLibraryList, kClientJarsKey, kNoWidthLimit,
                  [this](const ClusterPlan &plan) {
                      m_svnLibraryList->setPaths(plan.deploymentSync.clientJars);
                  });
    connect(m_svnLibraryList, &PathList::addPathRequested, this,
            &DeploymentSyncPage::addSvnClientLibrary);
    connect(m_svnLibraryList, &PathList::pathsEdited, this, [this](const QStringList &jars) {
        session().update(
            tr("change of the SVN client libraries"),
            [&jars](ClusterPlan &plan) { plan.deploymentSync.clientJars = jars; }, kClientJarsKey);
    });
}

void DeploymentSyncPage::addSvnCommitNodeRow()
{
    FormRow *row = m_form->addRow();
    row->addComboBox({.fieldKey = kSvnCommitNodeKey,
                      .objectName = u"committerBox"_s,
                      .width = kUserNameFieldWidthChars,
                      .choices = nodeIdsForSvnCommitterChoice,
                      .read =
                          [](const ClusterPlan &plan) {
                              return int(nodeIdsForSvnCommitterChoice(plan).indexOf(
                                  plan.deploymentSync.autoCommitNodeId));
                          },
                      .write =
                          [](ClusterPlan &plan, int index) {
                              plan.deploymentSync.autoCommitNodeId =
                                  nodeIdsForSvnCommitterChoice(plan)[index];
                          }});
    row->setExplanation(tr("Deploy artifacts on this node. It is usually a receiver."));
    m_svnWidgets.append(row);
}

void DeploymentSyncPage::setSyncKind(DeploymentSyncKind kind)
{
    session().update(tr("change of the deployment synchronizer"), [kind](ClusterPlan &plan) {
        plan.deploymentSync.kind = kind;
        const QList<NodePlan> receivers = plan.nodesWith(Role::Receiver);
        if (kind == DeploymentSyncKind::Svn && plan.deploymentSync.autoCommitNodeId.isEmpty() &&
            !receivers.isEmpty())
            plan.deploymentSync.autoCommitNodeId = receivers.first().id;
    });
}

void DeploymentSyncPage::addSvnClientLibrary()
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
