#include "databases/databasespage.h"

#include "connections/connectionpanel.h"
#include "connections/connectionstatus.h"
#include "databases/databasecreation.h"
#include "databases/databaseedits.h"
#include "databases/databasemodel.h"
#include "databases/serverrows.h"
#include "databases/sqlview.h"
#include "look/icons.h"
#include "probe/probe.h"
#include "product/jarbutton.h"
#include "support/text.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/form.h"
#include "widgets/issuestrip.h"
#include "widgets/plantable.h"
#include "widgets/popover.h"
#include "widgets/secondarylabel.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSignalBlocker>
#include <QTabBar>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kSqlWidth = 96;  // x
constexpr qreal kSqlHeight = 20; // G

/// Whether it was added and not filled in: no database lies on it yet, so that no rule asks.
bool isEmpty(const DatabaseConnection &connection, const ClusterPlan &plan)
{
    return connection.host.isEmpty() && connection.url.isEmpty() &&
           std::ranges::none_of(sharedDatabases(), [&](const SharedDatabase &shared) {
               return &plan.connectionOf(plan.databases.*shared.member) == &connection;
           });
}

/// What the test of a connection says, or an issue that is worse.
QString iconNameOf(const QList<ConnectionTest> &tests, const QList<Issue> &issues,
                   const DatabaseConnection &connection)
{
    if (countIssues(issues).errors > 0)
        return u"error"_s;
    const auto isItsOwn = [where =
                               connectionKey(connection, "host"_L1)](const ConnectionTest &test) {
        return test.task.where == where && test.state == TestState::Done && !test.isStale;
    };
    const auto test = std::ranges::find_if(tests, isItsOwn);
    if (test == tests.end())
        return u"todo"_s;
    return test->isProved() ? u"ok"_s : u"warning"_s;
}

} // namespace

DatabasesPage::DatabasesPage(PlanSession &session)
    : PlanPage(session, u"databases"_s, tr("Database servers and databases of the cluster.")),
      m_tabs(newTabBar(u"connectionTabs"_s, tr("Connections"), {})),
      m_model(new DatabaseModel(session, this)),
      m_creation(new DatabaseCreation(session, this))
{
    addHeaderButtons();
    body()->addWidget(m_tabs);
    m_form = addForm();
    m_form->setIssueExclusion(&ServerRows::isShown);
    m_rows = new ServerRows(*this, *m_form);
    connect(m_tabs, &QTabBar::currentChanged, this, &DatabasesPage::reload);
    addTable();
    addConnectionTest();
    addSql();
    connect(&ConnectionTests::of(session), &ConnectionTests::changed, this, [this] {
        if (isVisible()) {
            loadTabs(plan());
            loadTable(plan());
        }
    });
    reload();
    headerButtons()->insertWidget(0, new JarButton(*this, session), 0, Qt::AlignBottom);
}

StepStatus DatabasesPage::status() const
{
    const QList<DatabaseConnection> &connections = plan().connections;
    QStringList titles;
    for (const DatabaseConnection &connection : connections) {
        if (isEmpty(connection, plan()))
            return {.summary = Text::tr("The %1 host is missing").arg(connection.type->title),
                    .state = StepState::NotVisited};
        titles.append(connection.type->title);
    }
    titles.removeDuplicates();
    QString summary;
    if (connections.size() == 1 && !(connections.first().host + connections.first().url).isEmpty())
        summary = connectionTitle(connections.first());
    else if (connections.size() > 1)
        summary = titles.size() == 1
                      ? tr("%1, %n servers", nullptr, int(connections.size())).arg(titles.first())
                      : tr("%1 and %2")
                            .arg(titles.mid(0, titles.size() - 1).join(u", "_s), titles.last());
    return withFailedTests({.summary = summary}, m_connection->counts());
}

bool DatabasesPage::focusField(const QString &where)
{
    if (const QModelIndex cell = m_model->cellOf(where); cell.isValid()) {
        m_table->setCurrentIndex(cell);
        m_form->ensureWidgetVisible(m_table);
        m_table->setFocus(Qt::OtherFocusReason);
        return true;
    }
    if (where.startsWith("connections/"_L1)) {
        loadTabs(plan());
        const DatabaseConnection wanted = connectionNamed(plan(), where.section(u'/', 1, 1));
        m_tabs->setCurrentIndex(static_cast<int>(plan().connections.indexOf(wanted)));
    }
    return PlanPage::focusField(where);
}

QString DatabasesPage::helpText() const
{
    return tr(
        "Most clusters need only one database server. Enter its host, user and password, then test "
        "the connection. The table lists the databases. Create creates those that are missing. If "
        "the databases are on several servers, add connections. Passwords are not saved in the "
        "plan, but you can save them in the keyring. Tests change nothing.");
}

void DatabasesPage::load(const ClusterPlan &plan)
{
    loadTabs(plan);
    m_rows->choose(chosen());
    m_form->load(plan);
    m_rows->load(plan);
    loadTable(plan);
    if (m_sql->isVisible())
        m_sql->load();
}

void DatabasesPage::addHeaderButtons()
{
    m_remove = newButton(tr("Re&move connection"), u"removeConnectionButton"_s);
    m_remove->setToolTip(tr("Its databases move to the first connection"));
    QPushButton *add = newButton(tr("&Add connection"), u"addConnectionButton"_s, u"add"_s);
    add->setToolTip(tr("For databases on another server"));
    connect(m_remove, &QPushButton::clicked, this, &DatabasesPage::removeServer);
    connect(add, &QPushButton::clicked, this, &DatabasesPage::addServer);
    headerButtons()->addWidget(m_remove, 0, Qt::AlignBottom);
    headerButtons()->addWidget(add, 0, Qt::AlignBottom);
}

void DatabasesPage::addTable()
{
    auto *head = newLayout<QHBoxLayout>();
    m_tableHint = new SecondaryLabel;
    m_accounts = new QCheckBox(tr("Separate user &for each database"));
    m_accounts->setObjectName(u"accountsCheck"_s);
    setHelp(*m_accounts,
            tr("Each database gets its own user. Rows without a password use the one above."));
    connect(m_accounts, &QCheckBox::clicked, this, [this](bool on) {
        session().update(on ? tr("separate database users") : tr("one user for all databases"),
                         [on](ClusterPlan &plan) { setAccounts(plan, on); });
    });
    m_create = newButton({}, u"createDatabasesButton"_s);
    connect(m_create, &QPushButton::clicked, this,
            [this] { askToCreate(databasesToCreate(tests())); });
    QPushButton *sql = newButton(tr("Show S&QL"), u"showSqlButton"_s);
    connect(sql, &QPushButton::clicked, this,
            [this, sql] { m_sqlPopover->openAt(sql, Grid(this).chars(kSqlWidth)); });
    head->addWidget(newHeading(tr("Databases")));
    head->addWidget(m_tableHint, 1);
    head->addWidget(m_accounts);
    head->addWidget(m_create);
    head->addWidget(sql);
    m_form->addGap();
    m_form->addLayout(head);

    m_table = new PlanTable(u"databasesTable"_s);
    m_table->setAccessibleName(tr("Databases"));
    m_table->setModel(m_model);
    m_table->setVisibleRowRange(1, 12);
    m_form->addWidget(m_table);
    m_localHint = new SecondaryLabel;
    m_localHint->setObjectName(u"localDatabasesLabel"_s);
    m_form->addWidget(m_localHint);
    m_form->addWidget(newIssueStrip({u"databases"_s, u"registry"_s}, u"databasesFindings"_s));
}

void DatabasesPage::addConnectionTest()
{
    m_connection = addConnectionPanel({.probes = {kDatabaseProbe},
                                       .untouched = tr("The test changes nothing."),
                                       .makeRows = [this](const QList<ConnectionTest> &tests) {
                                           return databaseRows(tests, plan());
                                       }});
    connect(m_connection, &ConnectionPanel::createRequested, this, &DatabasesPage::askToCreate);
    connect(m_creation, &DatabaseCreation::finished, this, &DatabasesPage::tellCreated);
}

void DatabasesPage::addSql()
{
    m_sqlPopover = new Popover(this);
    m_sqlPopover->setObjectName(u"sqlPopover"_s);
    m_sql = new SqlView(session());
    m_sql->setMinimumHeight(Grid(this).lines(kSqlHeight));
    m_sqlPopover->createTitledLayout(tr("SQL that creates the databases"))->addWidget(m_sql);
}

QString DatabasesPage::chosen() const
{
    return connectionNamed(plan(), m_tabs->tabData(m_tabs->currentIndex()).toString()).name;
}

QList<ConnectionTest> DatabasesPage::tests() const
{
    return ConnectionTests::of(session()).tests({kDatabaseProbe});
}

/// The tabs stand in the order of the connections.
void DatabasesPage::loadTabs(const ClusterPlan &plan)
{
    const QSignalBlocker blocker(m_tabs);
    const QString before = chosen();
    const auto count = static_cast<int>(plan.connections.size());
    while (m_tabs->count() > count)
        m_tabs->removeTab(m_tabs->count() - 1);
    while (m_tabs->count() < count)
        m_tabs->addTab({});
    const QList<ConnectionTest> tested = tests();
    for (int i = 0; i < count; ++i) {
        const DatabaseConnection &connection = plan.connections[i];
        const QList<Issue> issues = session().issuesUnder({u"connections/"_s + connection.name});
        m_tabs->setTabText(i, connectionTitle(connection).replace(u'&', u"&&"_s));
        m_tabs->setTabIcon(i, icon(iconNameOf(tested, issues, connection)));
        m_tabs->setTabData(i, connection.name);
        if (connection.name == before)
            m_tabs->setCurrentIndex(i);
    }
    m_tabs->setVisible(count > 1);
    m_remove->setVisible(count > 1);
}

void DatabasesPage::loadTable(const ClusterPlan &plan)
{
    m_model->reload();
    const bool areAccounts =
        std::ranges::all_of(plan.connections, [](const DatabaseConnection &each) {
            return each.type->usesUserAsDatabase;
        });
    for (const auto column : {DatabaseModel::ConnectionColumn, DatabaseModel::NameColumn,
                              DatabaseModel::AccountColumn, DatabaseModel::PasswordColumn})
        m_table->setColumnHidden(column, !m_model->isNeeded(column));
    m_table->fitColumnsToWidth();
    m_table->updateGeometry();
    m_tableHint->setText(plan.connections.size() > 1 ? tr("Choose a connection for each database")
                         : areAccounts ? tr("In Oracle, each database is a user (schema)")
                                       : QString());
    m_accounts->setVisible(!areAccounts);
    m_accounts->setChecked(hasAccounts(plan));
    const auto missing = static_cast<int>(databasesToCreate(tests()).size());
    m_create->setText(tr("&Create %n databases...", nullptr, missing));
    m_create->setVisible(missing > 0);
    const bool hasLocal = !plan.databases.local.isEmbedded && !plan.nodes.isEmpty();
    if (hasLocal)
        m_localHint->setText(tr("Each node has its own registry database, such as %1. Change the "
                                "names on the Nodes and roles page.")
                                 .arg(plan.nodes.first().database));
    m_localHint->setVisible(hasLocal);
}

void DatabasesPage::addServer()
{
    QString added;
    session().update(tr("new connection"),
                     [&added](ClusterPlan &plan) { added = addConnection(plan); });
    focusField(u"connections/%1/host"_s.arg(added));
}

void DatabasesPage::removeServer()
{
    session().update(tr("removal of a connection"),
                     [name = chosen()](ClusterPlan &plan) { removeConnection(plan, name); });
    focusField(connectionKey("host"_L1));
}

void DatabasesPage::askToCreate(const QStringList &names)
{
    const auto count = static_cast<int>(names.size());
    const bool isOne = plan().connections.size() == 1;
    dialogs().ask(
        isOne ? tr("Create %n databases on %1?", nullptr, count).arg(plan().connection().host)
              : tr("Create %n databases?", nullptr, count),
        tr("%1. Nothing else changes on the server.").arg(names.join(", "_L1)), tr("&Create"),
        tr("Cancel"), [this](bool create) {
            if (!create)
                return;
            m_connection->showNote(tr("Creating the databases. You can keep working."));
            m_creation->start();
        });
}

void DatabasesPage::tellCreated(const Result<QStringList> &created)
{
    if (!created) {
        m_connection->showNote(created.error().text());
        return;
    }
    m_connection->start(); // which shows what is there now
    m_connection->showNote(tr("%n databases created.", nullptr, int(created->size())));
}

} // namespace das
