#include "nodes/nodespage.h"

#include "connections/connectionstatus.h"
#include "look/colours.h"
#include "look/grid.h"
#include "look/icons.h"
#include "nodes/addrangepopover.h"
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

const QStringList kNameProbes{u"hosts"_s};
const QStringList kAdvancedKeys{u"cluster"_s, u"spark"_s, u"eventProcessor"_s};
constexpr int kAdvancedTab = 2; ///< after those of NodeView

QToolButton *addTool(QLayout *tools, QAction *action, bool hasWords)
{
    auto *button = new QToolButton;
    button->setObjectName(action->objectName() + u"Button"_s);
    button->setAutoRaise(true);
    button->setDefaultAction(action);
    button->setFocusPolicy(Qt::TabFocus);
    button->setToolButtonStyle(hasWords ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
    button->setAccessibleName(withoutShortcut(action->text()));
    tools->addWidget(button);
    return button;
}

} // namespace

NodesPage::NodesPage(PlanSession &session)
    : PlanPage(session, u"nodes"_s,
               tr("One row per node. Select several rows to change them together.")),
      m_model(new NodeTableModel(session, this)),
      m_table(new NodeTable(*m_model)),
      m_actions(new NodeActions(session, *m_model, *m_table)),
      m_tabs(newTabBar(u"nodesViewTabs"_s, tr("View"),
                       {tr("Roles and ports"), tr("Names and paths"), tr("Advanced")})),
      // The pattern may be one of fewer nodes.
      m_issues(newIssueStrip({u"nodes"_s, u"pattern"_s}, u"nodesFindings"_s)),
      m_range(new AddRangePopover(session, this)),
      m_names(ConnectionTests::of(session))
{
    auto *top = new QVBoxLayout;
    top->setSpacing(0); // the tabs sit on the table
    top->addWidget(buildTools());
    top->addWidget(m_table, 1);
    body()->addLayout(top, 1);
    body()->addWidget(m_issues);
    buildEmptyState();
    connect(m_tabs, &QTabBar::currentChanged, this, &NodesPage::showTab);
    connect(m_table, &NodeTable::viewChanged, this,
            [this](NodeView view) { m_tabs->setCurrentIndex(static_cast<int>(view)); });
    connect(m_actions, &NodeActions::rowsPasted, this, &NodesPage::openPaste);
    connect(&m_names, &ConnectionTests::changed, this, &NodesPage::showNameTest);
    connect(m_actions->addByRange(), &QAction::triggered, this, &NodesPage::openRange);
    connect(m_range, &AddRangePopover::accepted, m_actions, &NodeActions::addNodes);
    connect(m_range, &Popover::closed, this, [this] { m_rangeButton->setDown(false); });
    setTabOrder(m_tabs, m_table);
    m_issues->giveWayTo(*m_table);
    m_form = addForm(top);
    m_form->addGap();
    m_form->hide();
    addAdvancedRows();
    showNameTest();
}

StepStatus NodesPage::status() const
{
    const auto count = static_cast<int>(plan().nodes.size());
    if (count == 0)
        return {.summary = tr("No nodes"), .subject = tr("No nodes")};
    const QString nodes = tr("%n nodes", nullptr, count);
    return {.summary = nodes, .subject = nodes};
}

bool NodesPage::focusWhere(const QString &where)
{
    if (!isUnder(where, prefixes()))
        return false;
    if (isUnder(where, kAdvancedKeys)) {
        m_tabs->setCurrentIndex(kAdvancedTab);
        return PlanPage::focusWhere(where);
    }
    if (m_tabs->currentIndex() == kAdvancedTab)
        m_tabs->setCurrentIndex(0);
    m_table->setFocus(Qt::OtherFocusReason);
    m_table->goTo(m_model->cellOf(where));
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
    m_model->sync();
    const auto isEmpty = [&plan](QString NodePlan::*member) {
        return std::ranges::all_of(plan.nodes, &QString::isEmpty, member);
    };
    QList<NodeColumn> unused;
    if (plan.databases.local.isEmbedded && isEmpty(&NodePlan::database))
        unused.append(NodeColumn::Database);
    if (isEmpty(&NodePlan::like) && isEmpty(&NodePlan::snapshot))
        unused.append(NodeColumn::Like);
    m_table->setUnused(unused);
    m_empty->setVisible(plan.nodes.isEmpty());
    m_actions->refresh();
    m_form->load(plan);
    // Only where HA mode has it (facts: event processing, state).
    const ProductProfile *profile = session().profile();
    m_persistence->setVisible(profile != nullptr && profile->traits.haPersistence);
    const auto analyzers = static_cast<int>(plan.nodesWith(Role::Analyzer).size());
    m_analyzers->setText(tr("of %n analyzers", nullptr, analyzers));
    showTabStates();
}

void NodesPage::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Paste) && m_table->isVisible())
        m_actions->pasteRows()->trigger();
    else
        PlanPage::keyPressEvent(event);
}

QWidget *NodesPage::buildTools()
{
    const Grid grid(this);
    auto *row = new ToolRow;
    auto *tools = newLayout<QHBoxLayout>(row, 0);
    m_addButton = addTool(tools, m_actions->add(), true);
    tools->addSpacing(grid.g(1.0 / 6));
    m_rangeButton = addTool(tools, m_actions->addByRange(), true);
    tools->addSpacing(grid.g(1.0 / 6));
    tools->addWidget(newSeparator());
    tools->addSpacing(grid.g(1.0 / 6));
    for (QAction *action : m_actions->ofRows())
        addTool(tools, action, false);
    QToolButton *fill = addTool(tools, m_actions->fill(), false);
    // Ctrl with the button copies only; with the keys Ctrl+D it is pressed anyway.
    disconnect(fill, nullptr, m_actions->fill(), nullptr);
    connect(fill, &QToolButton::clicked, this, [this] {
        m_actions->fillDown(QApplication::keyboardModifiers().testFlag(Qt::ControlModifier));
    });
    m_test = newToolButton(u"plug"_s, tr("Test host names"), u"testNamesButton"_s);
    m_test->setText(tr("Test host names"));
    m_test->setFocusPolicy(Qt::TabFocus);
    connect(m_test, &QToolButton::clicked, this, &NodesPage::testConnections);
    tools->addWidget(m_test);
    tools->addStretch();
    tools->addWidget(m_tabs, 0, Qt::AlignBottom);
    row->setWithWords({m_test, m_rangeButton, m_addButton});
    return row;
}

void NodesPage::buildEmptyState()
{
    m_empty =
        new EmptyState(u"server"_s, tr("No nodes"),
                       tr("Add a node or a range of nodes, or paste rows from a spreadsheet."),
                       m_table->viewport());
    const auto addButton = [this](QAction *action, const QString &name) {
        QPushButton *button = newButton(withoutShortcut(action->text()), name);
        button->setIcon(action->icon());
        m_empty->buttons()->addWidget(button);
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
    };
    addButton(m_actions->add(), u"emptyAddNodeButton"_s);
    addButton(m_actions->addByRange(), u"emptyAddByRangeButton"_s);
    addButton(m_actions->pasteRows(), u"emptyPasteButton"_s);
}

/// Values that all nodes share and that few people change.
void NodesPage::addAdvancedRows()
{
    FormRow *row = m_form->addRow();
    row->addLine({u"cluster/domain"_s, u"clusterDomainEdit"_s});
    row->setExplanation(tr("Nodes with the same domain form one cluster."));

    row = m_form->addRow();
    row->addNumber(u"spark/masterCount"_s, u"sparkMasterCountEdit"_s);
    m_analyzers = row->addText(u"sparkAnalyzersLabel"_s);
    row->setExplanation(
        tr("One master is active, the others are on standby. Use at most one per analyzer."));

    row = m_form->addRow();
    row->addLine({u"spark/symbolicLink"_s, u"sparkSymbolicLinkEdit"_s});
    row->setExplanation(tr("On every node, this link leads to the installation folder."));

    m_persistence = m_form->addRow();
    m_persistence->addCheck(u"eventProcessor/persistence"_s, u"persistenceCheck"_s);
    m_persistence->setExplanation(tr("Receivers in HA mode resume their queries after a restart."));

    row = m_form->addRow();
    row->addCheck(u"cluster/secureVault"_s, u"secureVaultCheck"_s);
    row->setExplanation(tr("Encrypts the passwords in configuration files. Each start requires the "
                           "keystore password."));
}

/// "Advanced" is a form in the place of the table and its tools.
void NodesPage::showTab(int tab)
{
    const bool isTable = tab != kAdvancedTab;
    for (QWidget *tool :
         m_tabs->parentWidget()->findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        tool->setVisible(isTable || tool == m_tabs);
    m_table->setVisible(isTable);
    m_form->setVisible(!isTable);
    if (isTable)
        m_table->setView(static_cast<NodeView>(tab));
    showTabStates();
}

void NodesPage::openRange()
{
    const int row = m_table->currentIndex().row();
    m_range->openFor(row >= 0 ? plan().nodes[row].roles : Roles(), m_rangeButton);
    m_rangeButton->setDown(true);
}

/// The tab that is not seen says that something is wrong there.
void NodesPage::showTabStates()
{
    const QList<Issue> advanced = session().issuesUnder(kAdvancedKeys); // errors first
    const Severity ofAdvanced = advanced.isEmpty() ? Severity::Hint : advanced.first().severity;
    for (int tab = 0; tab < m_tabs->count(); ++tab) {
        const std::optional<Severity> worst =
            tab == kAdvancedTab ? ofAdvanced : m_model->worstIn(static_cast<NodeView>(tab));
        const bool tells = worst && *worst != Severity::Hint && tab != m_tabs->currentIndex();
        m_tabs->setTabIcon(tab, tells ? icon(iconNameOf(*worst)) : QIcon());
    }
}

/// Nodes may know names that this computer does not: what it cannot resolve is a hint.
void NodesPage::showNameTest()
{
    QList<Issue> issues;
    for (const ProbeReport &report : m_names.reports(kNameProbes)) {
        if (report.status != ProbeStatus::Failed && report.status != ProbeStatus::Warned)
            continue;
        issues.append({.id = u"name-test"_s,
                       .severity = Severity::Hint,
                       .where = report.where,
                       .message = report.target + u": "_s + report.summary,
                       .fix = {.label = report.hint}});
    }
    m_issues->setFurtherIssues(issues);
    const ConnectionCounts counts = m_names.counts(kNameProbes);
    m_test->setIcon(icon(counts.running > 0 ? u"running"_s : u"plug"_s));
    const QString state = progressText(counts, counts.targets - counts.running, counts.targets,
                                       tr("Nothing was changed."));
    m_test->setToolTip(state.isEmpty()
                           ? tr("Test whether this computer resolves the host names (Ctrl+T)")
                           : state);
    emit statusChanged();
}

void NodesPage::testConnections()
{
    m_names.start(kNameProbes);
}

void NodesPage::openPaste(const QList<QStringList> &cells)
{
    if (m_paste == nullptr) {
        m_paste = new PastePopover(session(), this);
        connect(m_paste, &PastePopover::accepted, m_actions, &NodeActions::putNodes);
    }
    m_paste->openFor(cells, m_addButton, m_table->width());
}

} // namespace das
