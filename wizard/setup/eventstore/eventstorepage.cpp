#include "setup/eventstore/eventstorepage.h"

#include "base/plan/databases.h"
#include "frame/connections/connectionpanel.h"
#include "frame/look/grid.h"
#include "frame/session/connectionproblems.h"
#include "frame/widgets/choicecard.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/form.h"
#include "setup/eventstore/hadoophosts.h"
#include "setup/eventstore/hostspanel.h"
#include "setup/services/probe.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QRadioButton>
#include <QSignalBlocker>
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
      m_hostsPanel(new HostsPanel(session))
{
    addStoreKindCards();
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
    m_nameNodesRow->setVisible(isHBase && (hasHdfs || !plan.eventStore.nameNodes.isEmpty()));
    m_dataFolderRow->setVisible(hasHdfs);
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
        settingPaths.append({u"eventStore/hbaseMaster"_s, u"eventStore/zookeeperQuorum"_s,
                             u"eventStore/zookeeperPort"_s, u"eventStore/znodeParent"_s});
    if (!isHBase || !hasHdfs)
        settingPaths.append({u"eventStore/hdfs"_s, u"eventStore/dfsDataDir"_s});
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
            (report.check == CheckId::Server && names.contains(report.target.section(u':', 0, 0)));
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

void EventStorePage::keyPressEvent(QKeyEvent *event)
{
    // If the user pastes outside a text field, add the clipboard's host names to the hosts table.
    if (event->matches(QKeySequence::Paste))
        m_hostsPanel->paste();
    else
        PlanPage::keyPressEvent(event);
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

void EventStorePage::addNameNodesRow()
{
    const auto read = [](const ClusterPlan &plan) {
        return plan.eventStore.nameNodes.join(u", "_s);
    };
    m_nameNodesRow = m_form->addAdvancedRow();
    m_nameNodesRow->addLineEdit({.fieldKey = u"eventStore/nameNodes"_s,
                                 .objectName = u"nameNodesEdit"_s,
                                 .placeholder = tr("optional: host:port, host:port"),
                                 .read = read,
                                 .write = [](ClusterPlan &plan, const QString &text) {
                                     plan.eventStore.nameNodes = splitHostNames(text);
                                 }});
}

void EventStorePage::addZooKeeperQuorumRow()
{
    m_zooKeeperQuorumRow = m_form->addRow();
    auto *quorumEdit = new QLineEdit;
    quorumEdit->setObjectName(u"zookeeperQuorumEdit"_s);
    quorumEdit->setPlaceholderText(u"zk[1-3].example.com"_s);
    quorumEdit->installEventFilter(m_hostsPanel);
    setHelp(*quorumEdit,
            tr("Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the "
               "hosts with commas."));
    // The callback updates the field from the plan, but only if the two list different hosts.
    // Otherwise, each keystroke would reformat the text that the user is typing.
    m_zooKeeperQuorumRow->addField(tr("&ZooKeeper quorum"), quorumEdit,
                                   u"eventStore/zookeeperQuorum"_s, kNoWidthLimit,
                                   [quorumEdit](const ClusterPlan &plan) {
                                       const QSignalBlocker blocker(quorumEdit);
                                       const QStringList &hosts = plan.eventStore.zookeeperQuorum;
                                       if (splitHostNames(quorumEdit->text()) != hosts)
                                           quorumEdit->setText(hosts.join(u", "_s));
                                   });
    connect(quorumEdit, &QLineEdit::textChanged, this, [this](const QString &text) {
        session().update(
            tr("change of the ZooKeeper quorum"),
            [&text](ClusterPlan &plan) { plan.eventStore.zookeeperQuorum = splitHostNames(text); },
            u"eventStore/zookeeperQuorum"_s);
    });
    connect(quorumEdit, &QLineEdit::editingFinished, this, [this, quorumEdit] {
        session().endUndoMerging();
        quorumEdit->setText(plan().eventStore.zookeeperQuorum.join(u", "_s));
    });
}

void EventStorePage::addAdvancedRows()
{
    m_advancedSection = m_form->addAdvancedSection(tr("ZooKeeper port, HBase master, host names"));
    m_form->addAdvancedRow()->addSetting(u"eventStore/zookeeperPort"_s, u"zookeeperPortEdit"_s);
    m_form->addAdvancedRow()->addLineEdit({.fieldKey = u"eventStore/hbaseMaster"_s,
                                           .objectName = u"hbaseMasterEdit"_s,
                                           .width = kHostFieldWidthChars,
                                           .placeholder = u"hbase1.example.com:16000"_s});
    addNameNodesRow();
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
            plan.databases.eventStore.name =
                databaseNameInCluster(plan.name, eventStoreDatabase().defaultDatabaseName);
    });
}

} // namespace das
