#include "nodes/nodespage.h"

#include "look/colours.h"
#include "look/grid.h"
#include "look/icons.h"
#include "nodes/nodeactions.h"
#include "nodes/nodetable.h"
#include "nodes/nodetablemodel.h"
#include "nodes/pastepopover.h"
#include "widgets/controls.h"
#include "widgets/emptystate.h"
#include "widgets/form.h"
#include "widgets/issuestrip.h"
#include "widgets/toolrow.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

const QStringList kAdvancedTabSettingPaths{u"cluster"_s, u"spark"_s, u"eventProcessor"_s};
/// The position of the Advanced tab in the tab bar. Tabs 0 and 1 show the node table.
constexpr int kAdvancedTabIndex = 2;

QToolButton *addToolButton(QLayout *toolbarLayout, QAction *action, bool showsText)
{
    auto *button = new QToolButton;
    button->setObjectName(action->objectName() + u"Button"_s);
    button->setAutoRaise(true);
    button->setDefaultAction(action);
    button->setFocusPolicy(Qt::TabFocus);
    button->setToolButtonStyle(showsText ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
    button->setAccessibleName(withoutMnemonic(action->text()));
    toolbarLayout->addWidget(button);
    return button;
}

} // namespace

NodesPage::NodesPage(PlanSession &session)
    : PlanPage(session, u"nodes"_s,
               tr("One row per node. A range such as 192.0.2.[21-27] in a cell fills the rows "
                  "below it.")),
      m_model(new NodeTableModel(session, this)),
      m_table(new NodeTable(*m_model)),
      m_nodeActions(new NodeActions(session, *m_model, *m_table)),
      m_tabBar(newTabBar(u"nodesViewTabs"_s, tr("View"),
                         {tr("Roles and ports"), tr("Names and paths"), tr("Advanced")})),
      // Also list the issues of the deployment pattern, such as too few nodes for high
      // availability, because the user adds and removes nodes on this page.
      m_issueStrip(newIssueStrip({u"nodes"_s, u"pattern"_s}, u"nodesFindings"_s))
{
    auto *tableLayout = new QVBoxLayout;
    tableLayout->setSpacing(0); // The tabs must touch the top edge of the table.
    tableLayout->addWidget(buildToolbar());
    tableLayout->addWidget(m_table, 1);
    body()->addLayout(tableLayout, 1);
    body()->addWidget(m_issueStrip);
    buildEmptyTablePlaceholder();
    connect(m_tabBar, &QTabBar::currentChanged, this, &NodesPage::showTab);
    connect(m_table, &NodeTable::columnSetChanged, this, [this](NodeColumnSet columnSet) {
        m_tabBar->setCurrentIndex(static_cast<int>(columnSet));
    });
    connect(m_nodeActions, &NodeActions::rowsPasted, this, &NodesPage::openPastePopover);
    setTabOrder(m_tabBar, m_table);
    m_issueStrip->collapseToMakeRoomFor(*m_table);
    m_advancedForm = addForm(tableLayout);
    m_advancedForm->addGap();
    m_advancedForm->hide();
    addAdvancedTabFields();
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
    if (!matchesAnySettingPrefix(planKey, settingPathPrefixes()))
        return false;
    if (matchesAnySettingPrefix(planKey, kAdvancedTabSettingPaths)) {
        m_tabBar->setCurrentIndex(kAdvancedTabIndex);
        return PlanPage::focusField(planKey);
    }
    if (m_tabBar->currentIndex() == kAdvancedTabIndex)
        m_tabBar->setCurrentIndex(0);
    m_table->setFocus(Qt::OtherFocusReason);
    m_table->goToCell(m_model->cellForKey(planKey));
    return true;
}

QString NodesPage::helpText() const
{
    return tr(
        "The table has one row per server. Enter addresses that all nodes can reach, not "
        "localhost. The cluster port is Hazelcast's; nodes on one host need different ones. The "
        "port offset is added to the server's ports, such as HTTPS 9443. The installation folder "
        "(DAS_HOME) contains the unpacked product pack. To change several nodes at once, select "
        "their rows and type. You can also paste rows from a spreadsheet.");
}

void NodesPage::load(const ClusterPlan &plan)
{
    m_model->syncWithSession();
    const auto isEmptyOnAllNodes = [&plan](QString NodePlan::*member) {
        return std::ranges::all_of(plan.nodes, &QString::isEmpty, member);
    };
    QList<NodeColumn> inapplicableColumns;
    if (plan.databases.local.isEmbedded && isEmptyOnAllNodes(&NodePlan::database))
        inapplicableColumns.append(NodeColumn::Database);
    if (isEmptyOnAllNodes(&NodePlan::templateNodeId) && isEmptyOnAllNodes(&NodePlan::snapshot))
        inapplicableColumns.append(NodeColumn::TemplateNodeId);
    m_table->setInapplicableColumns(inapplicableColumns);
    m_emptyTablePlaceholder->setVisible(plan.nodes.isEmpty());
    m_nodeActions->updateActionsEnabled();
    m_advancedForm->load(plan);
    // Hide the option to persist the event processor's state if this DAS version does not support
    // persistence in a high-availability cluster (facts: event processing, state).
    const ProductProfile *profile = session().profile();
    m_eventProcessorPersistenceRow->setVisible(profile != nullptr &&
                                               profile->traits.supportsHaPersistence);
    const auto analyzerCount = static_cast<int>(plan.nodesWith(Role::Analyzer).size());
    m_analyzerCountLabel->setText(tr("of %n analyzers", nullptr, analyzerCount));
    updateTabIcons();
}

void NodesPage::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Paste) && m_table->isVisible())
        m_nodeActions->pasteAction()->trigger();
    else
        PlanPage::keyPressEvent(event);
}

QWidget *NodesPage::buildToolbar()
{
    const Grid grid(this);
    auto *row = new ToolRow;
    auto *toolbarLayout = newLayout<QHBoxLayout>(row, 0);
    m_addNodeButton = addToolButton(toolbarLayout, m_nodeActions->addNodeAction(), true);
    toolbarLayout->addSpacing(grid.lines(1.0 / 6));
    toolbarLayout->addWidget(newSeparator());
    toolbarLayout->addSpacing(grid.lines(1.0 / 6));
    for (QAction *action : m_nodeActions->actionsOnSelectedRows())
        addToolButton(toolbarLayout, action, false);
    QToolButton *fillSeriesButton =
        addToolButton(toolbarLayout, m_nodeActions->fillSeriesAction(), false);
    // A click on the Fill button continues a series (das1, das2), and Ctrl+click repeats the first
    // value. Test for Ctrl in the button's click handler and not in its QAction, because the
    // action's shortcut, Ctrl+D, always has Ctrl pressed.
    disconnect(fillSeriesButton, nullptr, m_nodeActions->fillSeriesAction(), nullptr);
    connect(fillSeriesButton, &QToolButton::clicked, this, [this] {
        m_nodeActions->fillDown(QApplication::keyboardModifiers().testFlag(Qt::ControlModifier));
    });
    toolbarLayout->addStretch();
    toolbarLayout->addWidget(m_tabBar, 0, Qt::AlignBottom);
    row->setCollapsibleButtons({m_addNodeButton});
    return row;
}

void NodesPage::buildEmptyTablePlaceholder()
{
    m_emptyTablePlaceholder =
        new EmptyState(u"server"_s, tr("No nodes"),
                       tr("Add a node, or paste rows from a spreadsheet."), m_table->viewport());
    const auto addButton = [this](QAction *action, const QString &name) {
        QPushButton *button = newButton(withoutMnemonic(action->text()), name);
        m_emptyTablePlaceholder->buttons()->addWidget(button);
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
    };
    addButton(m_nodeActions->addNodeAction(), u"emptyAddNodeButton"_s);
    addButton(m_nodeActions->pasteAction(), u"emptyPasteButton"_s);
}

/// Adds the fields of the Advanced tab: cluster-wide settings that few users change.
void NodesPage::addAdvancedTabFields()
{
    FormRow *row = m_advancedForm->addRow();
    row->addLineEdit({u"cluster/domain"_s, u"clusterDomainEdit"_s});
    row->setExplanation(tr("Nodes with the same domain form one cluster."));

    row = m_advancedForm->addRow();
    row->addLineEdit({.fieldKey = u"cluster/publicName"_s,
                      .objectName = u"publicNameEdit"_s,
                      .placeholder = tr("No load balancer")});
    row->setExplanation(tr("The host name of a load balancer in front of the dashboards."));

    row = m_advancedForm->addRow();
    row->addSpinBox(u"cluster/failoverSeconds"_s, u"failoverSecondsEdit"_s);
    row->addSecondaryLabel(u"failoverUnitLabel"_s)->setText(tr("seconds"));
    row->setExplanation(
        tr("If a host stops responding, the other nodes take over after this time."));

    row = m_advancedForm->addRow();
    row->addSpinBox(u"spark/masterCount"_s, u"sparkMasterCountEdit"_s);
    m_analyzerCountLabel = row->addSecondaryLabel(u"sparkAnalyzersLabel"_s);
    row->setExplanation(
        tr("One master is active, the others are on standby. Use at most one per analyzer."));

    row = m_advancedForm->addRow();
    row->addLineEdit({u"spark/symbolicLink"_s, u"sparkSymbolicLinkEdit"_s});
    row->setExplanation(tr("On every node, this link leads to the installation folder."));

    m_eventProcessorPersistenceRow = m_advancedForm->addRow();
    m_eventProcessorPersistenceRow->addCheckBox(u"eventProcessor/persistence"_s,
                                                u"persistenceCheck"_s);
    m_eventProcessorPersistenceRow->setExplanation(
        tr("Receivers in HA mode resume their queries after a restart."));

    row = m_advancedForm->addRow();
    row->addCheckBox(u"cluster/secureVault"_s, u"secureVaultCheck"_s);
    row->setExplanation(tr("Encrypts the passwords in configuration files. Each start requires the "
                           "keystore password."));
}

/// Shows the tab at `tabIndex`. The Advanced tab shows a form, so it hides the node
/// table and its tool buttons.
void NodesPage::showTab(int tabIndex)
{
    const bool isTableTab = tabIndex < kAdvancedTabIndex;
    for (QWidget *tool :
         m_tabBar->parentWidget()->findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        tool->setVisible(isTableTab || tool == m_tabBar);
    m_table->setVisible(isTableTab);
    m_advancedForm->setVisible(tabIndex == kAdvancedTabIndex);
    if (isTableTab)
        m_table->setColumnSet(static_cast<NodeColumnSet>(tabIndex));
    updateTabIcons();
}

/// Marks each tab that contains an error or a warning with an icon, except for the current tab.
void NodesPage::updateTabIcons()
{
    const QList<Issue> issues = session().issuesForSettings(kAdvancedTabSettingPaths);
    // The first issue is the most severe one, because the list is sorted with errors first.
    const Severity advancedSeverity = issues.isEmpty() ? Severity::Hint : issues.first().severity;
    for (int tabIndex = 0; tabIndex < m_tabBar->count(); ++tabIndex) {
        const std::optional<Severity> worstSeverity =
            tabIndex == kAdvancedTabIndex
                ? advancedSeverity
                : m_model->worstSeverityInColumns(static_cast<NodeColumnSet>(tabIndex));
        const bool showsIcon = worstSeverity && *worstSeverity != Severity::Hint &&
                               tabIndex != m_tabBar->currentIndex();
        m_tabBar->setTabIcon(tabIndex,
                             showsIcon ? icon(severityIconName(*worstSeverity)) : QIcon());
    }
}

void NodesPage::openPastePopover(const QList<QStringList> &cells)
{
    if (m_pastePopover == nullptr) {
        m_pastePopover = new PastePopover(session(), this);
        connect(m_pastePopover, &PastePopover::accepted, m_nodeActions,
                &NodeActions::applyPastedNodes);
    }
    m_pastePopover->openWithCells(cells, m_addNodeButton, m_table->width());
}

} // namespace das
