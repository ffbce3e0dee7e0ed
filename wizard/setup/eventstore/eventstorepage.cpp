#include "setup/eventstore/eventstorepage.h"

#include "base/plan/databases.h"
#include "base/plan/zookeeper.h"
#include "frame/connections/connectionpanel.h"
#include "frame/look/grid.h"
#include "frame/session/connectionproblems.h"
#include "frame/widgets/choicecard.h"
#include "frame/widgets/form.h"
#include "setup/eventstore/eventstoreinput.h"
#include "setup/eventstore/hadoophosts.h"
#include "setup/eventstore/hostspanel.h"
#include "setup/services/probe.h"

#include <QApplication>
#include <QClipboard>
#include <QLineEdit>
#include <QRadioButton>
#include <QSpinBox>
#include <QVBoxLayout>

namespace das {

namespace {

/// Returns the description of the relational database that stores the events if HBase is not used.
const SharedDatabase &eventStoreDatabase()
{
    return *std::ranges::find_if(sharedDatabases(), &SharedDatabase::isEventStoreDatabase);
}

constexpr qreal kDataFolderWidthChars = 21;

} // namespace

EventStorePage::EventStorePage(PlanSession &session)
    : PlanPage(session, u"event-store"_s, tr("Where the cluster stores events.")),
      m_inputBar(new InputBar(session)),
      m_hostsPanel(new HostsPanel(session))
{
    addStoreKindCards();
    body()->addWidget(m_inputBar);
    m_form = addForm();
    addZooKeeperQuorumRow();
    m_hdfsRow = m_form->addRow();
    m_hdfsRow->addLineEdit({u"eventStore/hdfs"_s, u"hdfsEdit"_s, kNoWidthLimit});
    addDatabaseRow();
    m_retentionDaysRow = m_form->addRow();
    m_retentionDaysRow->addSpinBox(u"eventStore/keepDays"_s, u"keepDaysEdit"_s)
        ->setSpecialValueText(tr("Forever"));
    addAdvancedRows();
    m_connectionTestPanel = addConnectionPanel(kHadoopServices);
    body()->addSpacing(Grid(this).lines(1.0 / 2));
    body()->addWidget(m_hostsPanel);
    body()->addStretch(1);
    connectInput();
    connect(m_form->advancedButton(), &QAbstractButton::toggled, this,
            &EventStorePage::updateHostsPanel);
    connect(&session.connectionTests(), &ConnectionTests::changed, this, [this] {
        if (isVisible())
            updateHostsPanel();
    });
    connect(&session, &PlanSession::planReplaced, this, [this] { m_hasNeededHostNames = false; });
}

StepStatus EventStorePage::status() const
{
    if (plan().eventStore.kind == EventStoreKind::Database)
        return {.summary = plan().connection().type->title};
    const auto count = static_cast<int>(plan().eventStore.zookeeperQuorum.size());
    return statusWithTests(tr("HBase, %n ZooKeepers", nullptr, count));
}

bool EventStorePage::focusField(const QString &settingPath)
{
    if (!settingPath.startsWith("hosts/"_L1))
        return m_form->focusField(settingPath);
    m_hasNeededHostNames = true;
    updateHostsPanel();
    return m_hostsPanel->focusHost(settingPath.section(u'/', 1));
}

QString EventStorePage::helpText() const
{
    return tr("Use HBase for large event volumes. It needs a running Hadoop cluster whose host "
              "names every node can resolve. %1 is sufficient for tests and few events.")
        .arg(plan().connection().type->title);
}

void EventStorePage::load(const ClusterPlan &plan)
{
    const bool isHBase = plan.eventStore.kind == EventStoreKind::HBase;
    const bool hasHdfs = usesHdfs(session().profile());
    (isHBase ? m_hbaseCard : m_databaseCard)->setChosen(true);
    m_hbaseCard->button()->setText(hasHdfs ? tr("&HBase, with index files in HDFS") : tr("&HBase"));
    m_databaseCard->button()->setText(u'&' + plan.connection().type->title);
    m_zooKeeperQuorumRow->setVisible(isHBase);
    m_advancedSection->setVisible(isHBase);
    m_inputBar->setInvitation(isHBase ? tr("Drop or paste Hadoop's files") : QString(),
                              tr("hbase-site.xml, core-site.xml and hdfs-site.xml, or their zip"));
    m_optionalHdfsRow->setVisible(!hasHdfs);
    m_dataFolderRow->setVisible(hasHdfs);
    m_dataNodesRow->setVisible(hasHdfs);
    m_hdfsRow->setVisible(isHBase && hasHdfs);
    m_databaseRow->setVisible(!isHBase);
    m_retentionDaysRow->setExplanation(
        plan.eventStore.eventRetentionDays > 0
            ? tr("Older events and Spark results are permanently deleted every day.")
            : QString());
    m_connectionTestPanel->setServiceUsed(isHBase); // Databases are tested on the Databases page.
    updateHostsPanel();
    // Collect the settings that currently have no visible input field. Their validation issues are
    // listed in the connection panel instead.
    QStringList settingPaths{u"hosts"_s, u"eventStore/kind"_s};
    if (!isHBase)
        settingPaths.append({u"eventStore/hbaseMaster"_s, u"eventStore/backupMasters"_s,
                             u"eventStore/regionServers"_s, u"eventStore/zookeeperQuorum"_s,
                             u"eventStore/zookeeperPort"_s, u"eventStore/znodeParent"_s,
                             u"eventStore/hdfs"_s});
    if (!isHBase || !hasHdfs)
        settingPaths.append({u"eventStore/dfsDataDir"_s, u"eventStore/dataNodes"_s});
    m_connectionTestPanel->setIssueSettings(settingPaths);
    m_form->load(plan);
}

/// Returns true if the plan lists hosts, or if an issue or a test suggests that it should.
bool EventStorePage::needsHostNames() const
{
    if (!plan().hosts.isEmpty())
        return true;
    const auto *field = qobject_cast<const QLineEdit *>(focusWidget());
    if (field != nullptr && field->isModified())
        return false; // A name that is being typed may still get its domain.
    const QStringList names = namesMissingFromHostsTable(plan(), usesHdfs(session().profile()));
    const auto suggestsAnAddress = [&names](const ProbeReport &report) {
        const bool concernsName =
            report.check == CheckId::Names ||
            (report.check == CheckId::Server &&
             names.contains(readHost(report.target).name, Qt::CaseInsensitive));
        return concernsName && isProblemReport(report);
    };
    return !session().issues().ofSettings({u"hosts"_s}).isEmpty() ||
           std::ranges::any_of(session().connectionTests().reports(kHadoopServices),
                               suggestsAnAddress);
}

void EventStorePage::updateHostsPanel()
{
    m_hasNeededHostNames = m_hasNeededHostNames || needsHostNames();
    m_hostsPanel->setVisible(plan().eventStore.kind == EventStoreKind::HBase
                                 ? m_hasNeededHostNames || m_form->advancedButton()->isChecked()
                                 : !plan().hosts.isEmpty());
}

void EventStorePage::connectInput()
{
    const EventStoreInput input(session(), *m_inputBar, *m_hostsPanel, *m_quorumEdit);
    new InputFilter(*this, [input](const SentInput &sent) { return input.take(sent); });
    connect(m_hostsPanel, &HostsPanel::pasteRequested, this, [this, input] {
        input.take({.text = QApplication::clipboard()->text(), .target = this});
    });
    connect(m_inputBar, &InputBar::chooseRequested, this, [this, input] {
        dialogs().openFiles(tr("Choose Hadoop's files"),
                            tr("Site files and their archives (*.xml *.zip *.tar.gz *.tgz)"),
                            u"hadoop"_s, [this, input](const QStringList &paths) {
                                input.take({.paths = paths, .target = this});
                            });
    });
}

void EventStorePage::addStoreKindCards()
{
    m_hbaseCard =
        new ChoiceCard(tr("&HBase"), tr("For large event volumes. Needs a running Hadoop cluster."),
                       u"hbaseRadio"_s);
    m_databaseCard =
        new ChoiceCard({}, tr("Uses the server from the Databases page."), u"databaseRadio"_s);
    connect(m_hbaseCard, &ChoiceCard::chosen, this,
            [this] { setEventStoreKind(EventStoreKind::HBase); });
    connect(m_databaseCard, &ChoiceCard::chosen, this,
            [this] { setEventStoreKind(EventStoreKind::Database); });
    body()->addLayout(ChoiceCard::createRow({m_hbaseCard, m_databaseCard}));
    body()->addSpacing(Grid(this).lines(1.0 / 2));
}

FormRow *EventStorePage::addServerListRow(const QString &key, QStringList EventStorePlan::*servers,
                                          const QString &placeholder)
{
    FormRow *row = m_form->addAdvancedRow();
    row->addLineEdit(
        {.fieldKey = u"eventStore/"_s + key,
         .objectName = key + u"Edit"_s,
         .placeholder = placeholder,
         .read = [servers](
                     const ClusterPlan &plan) { return (plan.eventStore.*servers).join(u", "_s); },
         .write =
             [servers](ClusterPlan &plan, const QString &text) {
                 plan.eventStore.*servers = splitHostNames(text);
             }});
    return row;
}

void EventStorePage::addZooKeeperQuorumRow()
{
    m_zooKeeperQuorumRow = m_form->addRow();
    m_quorumEdit = m_zooKeeperQuorumRow->addLineEdit(
        {.fieldKey = u"eventStore/zookeeperQuorum"_s,
         .objectName = u"zookeeperQuorumEdit"_s,
         .width = kNoWidthLimit,
         .placeholder = u"zk[1-3].example.com"_s,
         .read =
             [](const ClusterPlan &plan) { return plan.eventStore.zookeeperQuorum.join(u", "_s); },
         .write =
             [](ClusterPlan &plan, const QString &text) {
                 plan.eventStore.zookeeperQuorum = splitHostNames(text);
             },
         .onEditingFinished =
             [](ClusterPlan &plan) {
                 separateZnodeFromQuorum(plan.eventStore);
                 separatePortFromQuorum(plan.eventStore);
             }});
}

void EventStorePage::addAdvancedRows()
{
    m_advancedSection =
        m_form->addAdvancedSection(tr("ZooKeeper port and path, Hadoop's servers, host names"));
    const QString foundByTest = tr("found by the test");
    FormRow *row = m_form->addAdvancedRow();
    row->addSetting(u"eventStore/zookeeperPort"_s, u"zookeeperPortEdit"_s);
    row->addLineEdit({.fieldKey = u"eventStore/znodeParent"_s,
                      .objectName = u"znodeEdit"_s,
                      .placeholder = kDefaultZnodeParent,
                      .write = [](ClusterPlan &plan, const QString &text) {
                          plan.eventStore.znodeParent = text.isEmpty() ? kDefaultZnodeParent : text;
                      }});
    m_form->addAdvancedRow()->addLineEdit({.fieldKey = u"eventStore/hbaseMaster"_s,
                                           .objectName = u"hbaseMasterEdit"_s,
                                           .width = kHostFieldWidthChars,
                                           .placeholder = foundByTest});
    addServerListRow(u"backupMasters"_s, &EventStorePlan::backupMasters, foundByTest);
    addServerListRow(u"regionServers"_s, &EventStorePlan::regionServers, foundByTest);
    m_optionalHdfsRow = m_form->addAdvancedRow();
    m_optionalHdfsRow->addLineEdit({.fieldKey = u"eventStore/hdfs"_s,
                                    .objectName = u"optionalHdfsEdit"_s,
                                    .width = kNoWidthLimit,
                                    .placeholder = tr("optional: %1").arg("hdfs://host:port"_L1)});
    addServerListRow(u"nameNodes"_s, &EventStorePlan::nameNodes,
                     tr("optional: host:port, host:port"));
    m_dataNodesRow = addServerListRow(u"dataNodes"_s, &EventStorePlan::dataNodes, foundByTest);
    m_dataFolderRow = m_form->addAdvancedRow();
    m_dataFolderRow->addLineEdit(
        {u"eventStore/dfsDataDir"_s, u"dfsDataDirEdit"_s, kDataFolderWidthChars});
    m_dataFolderRow->setExplanation(tr("The folder where the Hadoop hosts keep HDFS data."));
}

void EventStorePage::addDatabaseRow()
{
    m_databaseRow = m_form->addRow();
    m_databaseRow->addLineEdit({eventStoreDatabase().planKeyOfDatabaseName(),
                                u"eventStoreDatabaseEdit"_s, kHostFieldWidthChars});
    m_databaseRow->setExplanation(
        tr("All nodes share it. The servers create its tables at the first start."));
}

void EventStorePage::setEventStoreKind(EventStoreKind kind)
{
    session().update(tr("change of the event store"), [kind](ClusterPlan &plan) {
        plan.eventStore.kind = kind;
        if (kind == EventStoreKind::Database && plan.databases.eventStore.name.isEmpty())
            plan.databases.eventStore.name = databaseNameThatFits(
                databaseNameInCluster(plan.name, eventStoreDatabase().defaultDatabaseName),
                *plan.connection().type);
    });
}

} // namespace das
