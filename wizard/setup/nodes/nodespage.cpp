#include "setup/nodes/nodespage.h"

#include "base/plan/timezones.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/emptystate.h"
#include "frame/widgets/form.h"
#include "setup/nodes/nodeactions.h"
#include "setup/nodes/nodeinput.h"
#include "setup/nodes/nodetable.h"
#include "setup/nodes/nodetablemodel.h"

#include <QCompleter>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

NodesPage::NodesPage(PlanSession &session)
    : PlanPage(session, u"nodes"_s,
               tr("One row per node. Paste a spreadsheet, or type a range such as 192.0.2.[21-27] "
                  "to fill the rows.")),
      m_model(new NodeTableModel(session, this)),
      m_table(new NodeTable(session, *m_model)),
      m_nodeActions(new NodeActions(session, *m_model, *m_table))
{
    auto *inputBar = new InputBar(session);
    new InputFilter(*this, [this, &session, inputBar](const SentInput &input) {
        return takeNodeTable(session, *inputBar, input, *m_table);
    });
    body()->addWidget(inputBar);
    body()->addWidget(m_table);
    body()->addWidget(buildToolbar());
    buildEmptyTablePlaceholder();
    // Also list the issues of the deployment pattern, such as too few nodes for high
    // availability, because the user adds and removes nodes on this page.
    addIssueList({u"nodes"_s, u"pattern"_s}, u"nodesFindings"_s);

    m_form = addForm();
    addAdvancedFields();
}

StepStatus NodesPage::status() const
{
    const auto count = static_cast<int>(plan().nodes.size());
    if (count == 0)
        return {.summary = tr("No nodes"), .subject = tr("No nodes")};
    const QString nodes = tr("%n nodes", nullptr, count);
    return {.summary = nodes, .subject = nodes};
}

bool NodesPage::focusField(const QString &planKey)
{
    if (!matchesAnySettingPrefix(planKey, {u"nodes"_s}))
        return PlanPage::focusField(planKey);
    m_table->setFocus(Qt::OtherFocusReason);
    m_table->goToCell(m_model->cellForKey(planKey));
    return true;
}

QString NodesPage::helpText() const
{
    return QStringList{
        tr("The table has one row for each server. Enter addresses that all nodes can reach, not "
           "localhost. The installation folder (DAS_HOME) contains the unpacked product pack."),
        tr("To change several nodes at once, select their rows and type."),
        tr("Nodes on one host need different cluster ports and port offsets. The offset is added "
           "to the server's ports, such as HTTPS 9443.")}
        .join(u"\n\n"_s);
}

void NodesPage::load(const ClusterPlan &plan)
{
    m_model->syncWithSession();
    updateColumns();
    m_emptyTablePlaceholder->setVisible(plan.nodes.isEmpty());
    m_nodeActions->updateActionsEnabled();
    m_form->load(plan);
    // Hide the option to persist the event processor's state if this DAS version does not support
    // persistence in a high-availability cluster (facts: event processing, state).
    const ProductProfile *profile = session().profile();
    m_eventProcessorPersistenceRow->setVisible(profile != nullptr &&
                                               profile->traits.supportsHaPersistence);
    const auto analyzerCount = static_cast<int>(plan.nodesWith(Role::Analyzer).size());
    m_analyzerCountLabel->setText(tr("of %n analyzers", nullptr, analyzerCount));
}

void NodesPage::setHostCheckShown(bool isShown)
{
    m_isHostCheckShown = isShown;
    updateColumns();
}

void NodesPage::updateColumns()
{
    const ClusterPlan &plan = session().plan();
    const auto isEmptyOnAllNodes = [&plan](QString NodePlan::*member) {
        return std::ranges::all_of(plan.nodes, &QString::isEmpty, member);
    };
    QList<NodeColumn> inapplicableColumns;
    if (plan.databases.local.isEmbedded && isEmptyOnAllNodes(&NodePlan::database))
        inapplicableColumns.append(NodeColumn::Database);
    if (isEmptyOnAllNodes(&NodePlan::templateNodeId) &&
        std::ranges::none_of(plan.nodes, &NodePlan::wasImported))
        inapplicableColumns.append(NodeColumn::TemplateNodeId);
    if (!m_isHostCheckShown)
        inapplicableColumns.append(NodeColumn::HostCheck);
    if (!session().isTypingInCell()) // The edited column must not vanish.
        m_table->setInapplicableColumns(inapplicableColumns);
}

QWidget *NodesPage::buildToolbar()
{
    QPushButton *addButton =
        newLinkButton(m_nodeActions->addNodeAction()->text(), u"addNodeButton"_s);
    connect(addButton, &QPushButton::clicked, m_nodeActions->addNodeAction(), &QAction::trigger);

    auto *menu = new QMenu(this);
    menu->addActions(m_nodeActions->actionsOnSelectedRows());
    menu->addAction(m_nodeActions->fillSeriesAction());
    menu->addAction(tr("Repeat the first value"), this, [this] { m_nodeActions->fillDown(true); })
        ->setObjectName(u"repeatFirstValue"_s);
    m_table->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_table, &QWidget::customContextMenuRequested, menu,
            [this, menu](const QPoint &position) {
                menu->popup(m_table->viewport()->mapToGlobal(position));
            });
    QPushButton *editButton = newLinkButton(tr("Edit rows"), u"editRowsButton"_s);
    editButton->setMenu(menu);

    using enum NodeColumnSet;
    QPushButton *columnsButton =
        newLinkButton(tr("Show ports, names and heap"), u"nodeColumnsButton"_s);
    connect(columnsButton, &QPushButton::clicked, this, [this] {
        m_table->setColumnSet(m_table->columnSet() == RolesAndFolders ? PortsAndNames
                                                                      : RolesAndFolders);
    });
    connect(m_table, &NodeTable::columnSetChanged, this, [columnsButton](NodeColumnSet columns) {
        columnsButton->setText(columns == RolesAndFolders ? tr("Show ports, names and heap")
                                                          : tr("Show roles and folders"));
    });

    auto *toolbar = new QWidget;
    auto *row = newLayout<QHBoxLayout>(toolbar);
    row->addWidget(addButton);
    row->addWidget(editButton);
    row->addStretch();
    row->addWidget(columnsButton);
    return toolbar;
}

void NodesPage::buildEmptyTablePlaceholder()
{
    m_emptyTablePlaceholder =
        new EmptyState(u"server"_s, tr("No nodes"),
                       tr("Add a node for each server of the cluster."), m_table->viewport());
    QAction *action = m_nodeActions->addNodeAction();
    QPushButton *button = newButton(withoutMnemonic(action->text()), u"emptyAddNodeButton"_s);
    m_emptyTablePlaceholder->buttons()->addWidget(button);
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
}

void NodesPage::addSection(QWidget *section)
{
    m_form->setParent(nullptr); // Adding the form again also puts it last in the tab order.
    body()->addWidget(section);
    body()->addWidget(m_form, 1);
}

/// Adds the settings that few users change.
void NodesPage::addAdvancedFields()
{
    m_form->addAdvancedSection();
    FormRow *row = m_form->addAdvancedRow();
    row->addSetting(u"cluster/domain"_s, u"clusterDomainEdit"_s);
    row->setExplanation(tr("Nodes with the same domain form one cluster."));

    row = m_form->addAdvancedRow();
    QLineEdit *timeZoneEdit = row->addLineEdit({.fieldKey = u"cluster/timeZone"_s,
                                                .objectName = u"timeZoneEdit"_s,
                                                .placeholder = tr("Same as each host")});
    auto *timeZones = new QCompleter(javaTimeZoneNames(), timeZoneEdit);
    timeZones->setCaseSensitivity(Qt::CaseInsensitive);
    timeZones->setFilterMode(Qt::MatchContains);
    timeZoneEdit->setCompleter(timeZones);
    row->setExplanation(tr("Daily sums and logs use this zone. Type a city to see its name."));

    row = m_form->addAdvancedRow();
    row->addLineEdit({.fieldKey = u"cluster/publicName"_s,
                      .objectName = u"publicNameEdit"_s,
                      .placeholder = tr("No load balancer")});
    row->setExplanation(tr("The host name of a load balancer in front of the dashboards."));

    row = m_form->addAdvancedRow();
    row->addLineEdit({.fieldKey = u"cluster/javaHome"_s,
                      .objectName = u"javaHomeEdit"_s,
                      .placeholder = tr("The Java of the server's user")});

    row = m_form->addAdvancedRow();
    row->addSetting(u"cluster/failoverSeconds"_s, u"failoverSecondsEdit"_s);
    row->addSecondaryLabel(u"failoverUnitLabel"_s)->setText(tr("seconds"));
    row->setExplanation(
        tr("If a host stops responding, the other nodes take over after this time."));

    row = m_form->addAdvancedRow();
    row->addSetting(u"spark/masterCount"_s, u"sparkMasterCountEdit"_s);
    m_analyzerCountLabel = row->addSecondaryLabel(u"sparkAnalyzersLabel"_s);
    row->setExplanation(
        tr("One master is active, the others are on standby. Use at most one per analyzer."));

    row = m_form->addAdvancedRow();
    row->addSetting(u"spark/symbolicLink"_s, u"sparkSymbolicLinkEdit"_s);
    row->setExplanation(tr("On every node, this link leads to the installation folder."));

    m_eventProcessorPersistenceRow = m_form->addAdvancedRow();
    m_eventProcessorPersistenceRow->addSetting(u"eventProcessor/persistence"_s,
                                               u"persistenceCheck"_s);
    m_eventProcessorPersistenceRow->setExplanation(
        tr("The active receiver saves its state every 15 minutes. A restart can bring back an old "
           "state."));
}

} // namespace das
