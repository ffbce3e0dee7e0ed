#include "setup/databases/databasespage.h"

#include "base/plan/senturls.h"
#include "base/profile/mysqlstores.h"
#include "base/support/text.h"
#include "frame/connections/connectionpanel.h"
#include "frame/look/icons.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/form.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/plancelldelegate.h"
#include "frame/widgets/plantable.h"
#include "frame/widgets/popover.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"
#include "setup/databases/databasecreation.h"
#include "setup/databases/databaseedits.h"
#include "setup/databases/databaseinput.h"
#include "setup/databases/databasemodel.h"
#include "setup/databases/serverrows.h"
#include "setup/databases/sqlview.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/product/missingjars.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/probe.h"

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

constexpr qreal kSqlPopoverWidthChars = 96;
/// The minimum height of the SQL view, in text lines.
constexpr qreal kSqlViewHeightLines = 20;
/// The width that is reserved for the state of a database, so that a result moves no column.
constexpr qreal kDatabaseStateWidthChars = 34;

/// Returns whether the connection has no host, has no URL and is not used by any shared database.
bool isBlankConnection(const DatabaseConnection &connection, const ClusterPlan &plan)
{
    return connection.host.isEmpty() && connection.url.isEmpty() &&
           std::ranges::none_of(sharedDatabases(), [&](const SharedDatabase &sharedDatabase) {
               return &plan.connectionForDatabase(plan.databases.*sharedDatabase.member) ==
                      &connection;
           });
}

bool areAllDatabasesSchemas(const ClusterPlan &plan)
{
    return std::ranges::all_of(plan.connections, [](const DatabaseConnection &connection) {
        return connection.type->usesUserSchemasAsDatabases;
    });
}

/// Returns the icon for a connection's tab: an error if the connection has validation errors,
/// otherwise the result of its connection test.
QString connectionTabIcon(const QList<ConnectionTest> &tests, const QList<Issue> &issues,
                          const DatabaseConnection &connection)
{
    if (countIssues(issues).errors > 0)
        return u"error"_s;
    const auto isUpToDateTestOfServer =
        [settingPath = connectionPlanKey(connection, "host"_L1)](const ConnectionTest &test) {
            return test.task.where == settingPath && test.state == ConnectionTestState::Done;
        };
    const auto test = std::ranges::find_if(tests, isUpToDateTestOfServer);
    if (test == tests.end())
        return u"todo"_s;
    return test->hasPassed() ? u"ok"_s : u"warning"_s;
}

} // namespace

DatabasesPage::DatabasesPage(PlanSession &session)
    : PlanPage(session, u"databases"_s, tr("The server that all nodes share.")),
      m_connectionTabs(new QTabBar),
      m_inputBar(new InputBar(session)),
      m_model(new DatabaseModel(session, this)),
      m_databaseCreation(new DatabaseCreation(session, this))
{
    m_connectionTabs->setObjectName(u"connectionTabs"_s);
    m_connectionTabs->setAccessibleName(tr("Connections"));
    m_connectionTabs->setDocumentMode(true);
    m_connectionTabs->setDrawBase(false);
    m_connectionTabs->setExpanding(false);
    body()->addWidget(m_connectionTabs);
    body()->addWidget(m_inputBar);
    m_form = addForm();
    const InputHandler handler = [this](const SentInput &input) { return takeInput(input); };
    m_form->setUrlHandler(handler);
    new InputFilter(*this, handler);
    m_connectionFormRows = new ServerRows(*this, *m_form);
    connect(m_connectionTabs, &QTabBar::currentChanged, this, &DatabasesPage::reload);
    addMoreOptions();
    addConnectionTestPanel();
    addDatabaseTableHeader();
    addDatabaseTable();
    addSqlPopover();
    connect(&session.connectionTests(), &ConnectionTests::changed, this, [this] {
        if (isVisible()) {
            loadConnectionTabs(plan());
            loadDatabaseTable(plan());
        }
        if (m_connectionTestPanel->counts().runningCount == 0 &&
            std::exchange(m_createsAfterTest, false) && isVisible() && !isTypingPassword())
            m_createDatabasesButton->click();
    });
    connect(&session.passwords(), &SessionPasswords::changed, this, [this] {
        if (isVisible())
            loadDatabaseTableHeader(plan());
    });
    reload();
}

StepStatus DatabasesPage::status() const
{
    const QList<DatabaseConnection> &connections = plan().connections;
    QStringList titles;
    for (const DatabaseConnection &connection : connections) {
        if (isBlankConnection(connection, plan()))
            return {.summary = Text::tr("The %1 host is missing").arg(connection.type->title),
                    .state = State::NotChecked};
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
    return statusWithTests(summary);
}

bool DatabasesPage::focusField(const QString &settingPath)
{
    if (const QModelIndex cell = m_model->cellForKey(settingPath); cell.isValid()) {
        setTableShown(true);
        m_table->setCurrentIndex(cell);
        m_table->setFocus(Qt::OtherFocusReason);
        return true;
    }
    if (settingPath.startsWith("connections/"_L1)) {
        loadConnectionTabs(plan());
        const DatabaseConnection connection =
            connectionNamed(plan(), settingPath.section(u'/', 1, 1));
        m_connectionTabs->setCurrentIndex(static_cast<int>(plan().connections.indexOf(connection)));
    }
    return PlanPage::focusField(settingPath);
}

QString DatabasesPage::helpText() const
{
    return tr(
        "Most clusters need only one database server. Enter its host, user and password, or paste "
        "its JDBC URL into any field. The "
        "connection is tested when you leave a field, and the test changes nothing. A changed "
        "address gets the password only when you click \"Sign in\".\n\n"
        "\"Create\" adds the missing databases and their tables, and changes nothing else.\n\n"
        "If the databases are on several servers, add connections under \"More options\".");
}

void DatabasesPage::load(const ClusterPlan &plan)
{
    loadConnectionTabs(plan);
    m_connectionFormRows->setConnection(currentConnectionName());
    // Without MySQL, the check box is shown only so that the user can remove the unused setting.
    const ProductProfile *profile = session().profile();
    m_useInnoDbRow->setVisible((profile != nullptr && hasMyIsamStoreByDefault(*profile, plan)) ||
                               (plan.eventStore.innoDb && !hasRecordStoreOnMySql(plan)));
    if (plan.registry.mount)
        m_registryMountRow->show();
    m_form->load(plan);
    m_connectionFormRows->load(plan);
    loadDatabaseTable(plan);
    if (m_sqlView->isVisible())
        m_sqlView->load();
}

bool DatabasesPage::takeInput(const SentInput &input)
{
    if (!input.paths.isEmpty())
        return false;
    JdbcUrlTarget target{.connectionName = currentConnectionName(),
                         .field = m_connectionFormRows->kindOfField(input.target)};
    if (m_table->isAncestorOf(input.target)) {
        const QPersistentModelIndex cell = m_table->currentIndex();
        if (cell.column() == DatabaseModel::UrlColumn)
            return false;
        if (!findJdbcUrls(input.text).isEmpty())
            m_table->setFocus(Qt::OtherFocusReason); // This closes the editor of the cell.
        if (const Database *database = m_model->databaseAt(cell))
            target.connectionName = plan().connectionForDatabase(*database).name;
        if (m_model->hasDatabaseName(cell))
            target.setDatabaseName = [this, cell](const QString &name) {
                m_model->setData(cell, name, Qt::EditRole);
            };
    }
    return takeJdbcUrl(session(), *m_inputBar, input, target);
}

/// Only a plan that has this rare setting gets its field.
void DatabasesPage::addRegistryMountRow()
{
    m_registryMountRow = m_form->addAdvancedRow();
    m_registryMountRow->hide();
    m_registryMountRow->addComboBox(
        {.fieldKey = u"registry/mount"_s,
         .objectName = u"registryMountBox"_s,
         .choices =
             [](const ClusterPlan &) {
                 return QStringList{tr("Hide the local registries"),
                                    tr("Delete the local registries")};
             },
         .read =
             [](const ClusterPlan &plan) {
                 return plan.registry.mount == RegistryMountMode::DiscardExisting ? 1 : 0;
             },
         .write =
             [](ClusterPlan &plan, int index) {
                 plan.registry.mount = index == 1 ? RegistryMountMode::DiscardExisting
                                                  : RegistryMountMode::HideExisting;
             }});
}

void DatabasesPage::addMoreOptions()
{
    m_separateUsersCheckBox = new QCheckBox(tr("Separate user &for each database"));
    m_separateUsersCheckBox->setObjectName(u"accountsCheck"_s);
    setHelp(*m_separateUsersCheckBox,
            tr("Each database gets its own user. Rows without a password use the one above."));
    connect(m_separateUsersCheckBox, &QCheckBox::clicked, this, [this](bool useSeparateUsers) {
        session().update(
            useSeparateUsers ? tr("separate database users") : tr("one user for all databases"),
            [useSeparateUsers](ClusterPlan &plan) { setPerDatabaseUsers(plan, useSeparateUsers); });
    });
    m_form->addAdvancedRow()->addWidgetBelow(m_separateUsersCheckBox);
    m_useInnoDbRow = m_form->addAdvancedRow();
    m_useInnoDbRow->addSetting(u"eventStore/innoDb"_s, u"innoDbCheck"_s);
    addRegistryMountRow();

    FormRow *row = m_form->addAdvancedRow();
    QPushButton *addButton = row->addButton(tr("&Add connection"), u"addConnectionButton"_s);
    addButton->setToolTip(tr("For databases on another server"));
    connect(addButton, &QPushButton::clicked, this, &DatabasesPage::addConnectionTab);
    m_removeConnectionButton =
        row->addButton(tr("Re&move connection"), u"removeConnectionButton"_s);
    m_removeConnectionButton->setToolTip(tr("Its databases move to the first connection"));
    connect(m_removeConnectionButton, &QPushButton::clicked, this,
            &DatabasesPage::removeCurrentConnection);
}

void DatabasesPage::addConnectionTestPanel()
{
    m_connectionTestPanel = addConnectionPanel(ServiceId::Databases);
    auto *missingJars = new MissingJars(*this, session(), MissingJars::Kind::Drivers);
    missingJars->reportIn(*m_connectionTestPanel);
    // The panel lists the issues of the driver, so that they do not open "More options".
    const QString driverKey = connectionPlanKey("driverJar"_L1);
    m_connectionTestPanel->setIssueSettings({u"databases"_s, u"registry"_s, driverKey});
    m_form->setIssueExclusionFilter([driverKey](const Issue &issue) {
        return matchesAnySettingPrefix(issue.where, {driverKey});
    });
    connect(m_connectionTestPanel, &ConnectionPanel::createTablesRequested, this,
            &DatabasesPage::createDatabases);
    connect(m_databaseCreation, &DatabaseCreation::progressChanged, this, [this] {
        m_model->setCreating(m_databaseCreation->isRunning());
        loadDatabaseTableHeader(plan());
        if (m_databaseCreation->isRunning())
            announce(*m_databaseTableHint, m_databaseCreation->progressText());
    });
    connect(m_databaseCreation, &DatabaseCreation::finished, this,
            &DatabasesPage::onDatabasesCreated);
}

void DatabasesPage::addDatabaseTableHeader()
{
    m_databasesIcon = new StateIcon;
    m_databasesIcon->setIconSize(Grid(this).lines(1));
    m_databaseTableHeading = newHeading({}, 1.15);
    m_databaseTableHeading->setObjectName(u"databasesHeading"_s);
    m_databaseTableHint = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_databaseTableHint->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_databaseTableHint->setObjectName(u"databasesHintLabel"_s);
    m_showTableButton = newLinkButton({}, u"showDatabasesButton"_s);
    connect(m_showTableButton, &QPushButton::clicked, this,
            [this] { setTableShown(!m_isTableShown); });
    QPushButton *showSqlButton = newLinkButton(tr("Show S&QL"), u"showSqlButton"_s);
    connect(showSqlButton, &QPushButton::clicked, this, [this, showSqlButton] {
        m_sqlPopover->openAt(showSqlButton, Grid(this).chars(kSqlPopoverWidthChars));
    });
    m_createDatabasesButton = newButton({}, u"createDatabasesButton"_s);
    // Leaving the password starts a test, which would disable the button during the click.
    m_createDatabasesButton->setFocusPolicy(Qt::TabFocus);
    connect(m_createDatabasesButton, &QPushButton::clicked, this, &DatabasesPage::createDatabases);
    auto *header = newLayout<QHBoxLayout>(nullptr, 2.0 / 3);
    body()->addSpacing(Grid(this).lines(1));
    body()->addLayout(header);
    header->addWidget(m_databasesIcon, 0, Qt::AlignVCenter);
    header->addWidget(m_databaseTableHeading);
    header->addStretch();
    header->addWidget(m_showTableButton);
    header->addWidget(showSqlButton);
    header->addWidget(m_createDatabasesButton);
    body()->addWidget(m_databaseTableHint);
}

void DatabasesPage::addDatabaseTable()
{
    m_table = new PlanTable(u"databasesTable"_s);
    m_table->setAccessibleName(tr("Databases"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new PlanCellDelegate(session(), m_table));
    m_table->setVisibleRowRange(1);
    QList<qreal> minColumnWidths(m_model->columnCount());
    minColumnWidths[DatabaseModel::StateColumn] = kDatabaseStateWidthChars;
    m_table->setMinColumnWidthsInChars(minColumnWidths);
    body()->addWidget(m_table);
    m_localRegistryHint = new SecondaryLabel;
    m_localRegistryHint->setObjectName(u"localDatabasesLabel"_s);
    body()->addWidget(m_localRegistryHint);
    body()->addStretch(1);
}

void DatabasesPage::addSqlPopover()
{
    m_sqlPopover = new Popover(this);
    m_sqlPopover->setObjectName(u"sqlPopover"_s);
    m_sqlView = new SqlView(session());
    m_sqlView->setMinimumHeight(Grid(this).lines(kSqlViewHeightLines));
    m_sqlPopover->createTitledLayout(tr("SQL that creates the databases"))->addWidget(m_sqlView);
}

QString DatabasesPage::currentConnectionName() const
{
    return connectionNamed(plan(),
                           m_connectionTabs->tabData(m_connectionTabs->currentIndex()).toString())
        .name;
}

QList<ConnectionTest> DatabasesPage::databaseServerTests() const
{
    return session().connectionTests().tests(ServiceId::Databases);
}

/// Updates the tabs, which are in the same order as the plan's connections.
void DatabasesPage::loadConnectionTabs(const ClusterPlan &plan)
{
    const QSignalBlocker blocker(m_connectionTabs);
    const QString selectedConnectionName = currentConnectionName();
    const auto count = static_cast<int>(plan.connections.size());
    while (m_connectionTabs->count() > count)
        m_connectionTabs->removeTab(m_connectionTabs->count() - 1);
    while (m_connectionTabs->count() < count)
        m_connectionTabs->addTab({});
    const QList<ConnectionTest> allServerTests = databaseServerTests();
    for (int i = 0; i < count; ++i) {
        const DatabaseConnection &connection = plan.connections[i];
        const QList<Issue> issues =
            session().issues().ofSettings({u"connections/"_s + connection.name});
        m_connectionTabs->setTabText(i, connectionTitle(connection).replace(u'&', u"&&"_s));
        m_connectionTabs->setTabIcon(i,
                                     icon(connectionTabIcon(allServerTests, issues, connection)));
        m_connectionTabs->setTabData(i, connection.name);
        if (connection.name == selectedConnectionName)
            m_connectionTabs->setCurrentIndex(i);
    }
    m_connectionTabs->setVisible(count > 1);
    m_removeConnectionButton->setVisible(count > 1);
}

void DatabasesPage::loadDatabaseTable(const ClusterPlan &plan)
{
    m_model->reload();
    for (const auto column :
         {DatabaseModel::ConnectionColumn, DatabaseModel::NameColumn, DatabaseModel::UserColumn,
          DatabaseModel::PasswordColumn, DatabaseModel::SchemaColumn, DatabaseModel::UrlColumn}) {
        if (!session().isTypingInCell()) // The edited column must not vanish.
            m_table->setColumnHidden(column, !m_model->shouldShowColumn(column));
    }
    m_table->fitColumnsToWidth();
    m_table->updateGeometry();
    loadDatabaseTableHeader(plan);
    m_separateUsersCheckBox->setVisible(!areAllDatabasesSchemas(plan));
    m_separateUsersCheckBox->setChecked(hasPerDatabaseUsers(plan));
    // The table opens when it gets a column of users or connections. The user can close it again.
    const bool isTableNeeded = m_model->shouldShowColumn(DatabaseModel::ConnectionColumn) ||
                               m_model->shouldShowColumn(DatabaseModel::UserColumn);
    const bool opensTable = !std::exchange(m_isTableNeeded, isTableNeeded) && isTableNeeded;
    setTableShown(m_isTableShown || opensTable);
}

void DatabasesPage::setTableShown(bool isShown)
{
    m_isTableShown = isShown;
    m_table->setVisible(isShown);
    m_showTableButton->setText(isShown ? tr("Hide tabl&e") : tr("Show tabl&e"));
    const bool hasLocalRegistriesOnServer =
        !plan().databases.local.isEmbedded && !plan().nodes.isEmpty();
    if (hasLocalRegistriesOnServer)
        m_localRegistryHint->setText(
            tr("Each node has its own registry database, such as %1. Change the "
               "names on the Nodes page.")
                .arg(plan().nodes.first().database));
    m_localRegistryHint->setVisible(isShown && hasLocalRegistriesOnServer);
}

void DatabasesPage::loadDatabaseTableHeader(const ClusterPlan &plan)
{
    const QList<ServiceStatus> servers = m_connectionTestPanel->services();
    QStringList names;
    for (const ServiceStatus &server : servers)
        names += server.readiness.names;
    const bool areAllReady =
        !servers.isEmpty() && std::ranges::all_of(servers, [](const ServiceStatus &server) {
            return server.readiness.isReady();
        });
    if (names.isEmpty()) {
        for (const PlannedDatabase &database : plannedDatabases(plan))
            names.append(database.name);
        m_databasesIcon->setIcon(areAllReady ? u"ok"_s : u"todo"_s);
        m_databaseTableHeading->setText(areAllReady
                                            ? tr("%n databases exist", nullptr, int(names.size()))
                                            : tr("%n databases", nullptr, int(names.size())));
    } else {
        m_databasesIcon->setIcon(stateIconName(State::Warning));
        m_databaseTableHeading->setText(statusWithServices({}, servers).summary);
    }

    const auto missingCount = static_cast<int>(databasesToCreate(databaseServerTests()).size());
    const QList<DatabaseType> typesWithoutTables =
        serverTypesWithoutTables(plan, databaseServerTests());
    const bool lacksOnlyTables =
        missingCount == 0 && std::ranges::any_of(typesWithoutTables, canCreateDatabases);
    QString hint = names.join(u", "_s);
    if (m_databaseCreation->isRunning())
        hint = m_databaseCreation->progressText();
    else if (missingCount == 0 && !lacksOnlyTables && !typesWithoutTables.isEmpty())
        hint = tr("Create the tables with %1 from the bundles.").arg(kDatabaseScriptFileName);
    else if (areAllDatabasesSchemas(plan))
        hint = tr("In Oracle, each database is a user (schema)");
    m_databaseTableHint->setText(hint);
    loadCreateButton(missingCount, lacksOnlyTables);
}

void DatabasesPage::loadCreateButton(int missingCount, bool lacksOnlyTables)
{
    // The button has room for its longest text, so that a test result does not move its neighbours.
    m_createDatabasesButton->setText(
        tr("&Create %n databases", nullptr, int(plannedDatabases(plan()).size())));
    m_createDatabasesButton->setMinimumWidth(m_createDatabasesButton->sizeHint().width());
    if (missingCount > 0)
        m_createDatabasesButton->setText(tr("&Create %n databases", nullptr, missingCount));
    else
        m_createDatabasesButton->setText(lacksOnlyTables ? tr("&Create tables")
                                                         : tr("&Create databases"));
    m_createDatabasesButton->setEnabled(
        (missingCount > 0 || lacksOnlyTables || isTypingPassword()) &&
        !m_databaseCreation->isRunning());
}

void DatabasesPage::addConnectionTab()
{
    QString newConnectionName;
    session().update(tr("new connection"), [&newConnectionName](ClusterPlan &plan) {
        newConnectionName = addConnection(plan);
    });
    focusField(u"connections/%1/host"_s.arg(newConnectionName));
}

void DatabasesPage::removeCurrentConnection()
{
    session().update(
        tr("removal of a connection"),
        [name = currentConnectionName()](ClusterPlan &plan) { removeConnection(plan, name); });
    focusField(connectionPlanKey("host"_L1));
}

/// Returns true while the focus is on a password that is still to be tested.
bool DatabasesPage::isTypingPassword() const
{
    const auto *field = qobject_cast<PasswordField *>(focusWidget());
    return field != nullptr && field->hasFocus() && field->isModified() &&
           m_connectionTestPanel->counts().untestedOrFailedCount > 0 &&
           databasesToCreate(databaseServerTests()).isEmpty();
}

void DatabasesPage::createDatabases()
{
    const bool needsTest = isTypingPassword();
    // The button becomes disabled. Leaving the password starts the test that finds what is missing.
    m_showTableButton->setFocus(Qt::OtherFocusReason);
    if (needsTest) {
        m_createsAfterTest = m_connectionTestPanel->counts().runningCount > 0;
        return;
    }
    m_connectionTestPanel->clearError();
    m_databaseCreation->start();
}

void DatabasesPage::onDatabasesCreated(const Result<QStringList> &createdDatabases)
{
    if (!createdDatabases)
        m_connectionTestPanel->showError(tr("The databases are not complete"),
                                         withFullStop(createdDatabases.error().text()));
    else if (!createdDatabases->isEmpty())
        announce(*m_databaseTableHeading,
                 tr("%n databases created.", nullptr, int(createdDatabases->size())));
}

} // namespace das
