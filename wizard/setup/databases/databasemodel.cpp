#include "setup/databases/databasemodel.h"

#include "base/plan/databaseservers.h"
#include "base/support/text.h"
#include "frame/session/plansession.h"
#include "frame/widgets/celldelegate.h"
#include "setup/databases/databaseedits.h"

#include <algorithm>

namespace das {

namespace {

const SharedDatabase *sharedDatabaseForKey(const QString &databaseKey)
{
    const auto found = std::ranges::find(sharedDatabases(), databaseKey, &SharedDatabase::key);
    return found == sharedDatabases().end() ? nullptr : &*found;
}

Database Databases::*databaseOfRow(const DatabaseRow &row)
{
    const SharedDatabase *sharedDatabase = sharedDatabaseForKey(row.databaseJsonKey);
    return sharedDatabase == nullptr ? &Databases::local : sharedDatabase->member;
}

QString embeddedDatabaseText()
{
    return DatabaseModel::tr("H2 file on each node");
}

StateText noSetupNeededStateText()
{
    return {{}, DatabaseModel::tr("Needs no setup")};
}

std::optional<QString> passwordUnlessEmpty(const QString &text)
{
    return text.isEmpty() ? std::nullopt : std::optional(text);
}

bool isEditable(const DatabaseRow &row, int column)
{
    // For embedded H2 databases and for the nodes' own registry databases, the user can edit only
    // the storage location: a database server or an embedded file.
    const bool isOnlyLocationEditable =
        row.databaseJsonKey == kLocalRegistryJsonKey || row.canChooseStorageLocation;
    switch (column) {
    case DatabaseModel::NameColumn:
        return !row.isSchema && (!isOnlyLocationEditable || row.canChooseStorageLocation);
    case DatabaseModel::UserColumn:
        return !isOnlyLocationEditable || (row.isSchema && row.canChooseStorageLocation);
    case DatabaseModel::PasswordColumn:
        return !isOnlyLocationEditable;
    case DatabaseModel::SchemaColumn:
    case DatabaseModel::UrlColumn:
        return row.isOnServer;
    default:
        return column == DatabaseModel::ConnectionColumn;
    }
}

} // namespace

DatabaseModel::DatabaseModel(PlanSession &session, QObject *parent)
    : RowsModel(
          {{tr("Purpose"), &DatabaseRow::purposeTitle},
           {.title = tr("Connection"),
            .text = &DatabaseRow::connection,
            .help = tr("The server that hosts the database. Press Alt+Down to choose.")},
           {.title = tr("Database"),
            .text = &DatabaseRow::name,
            .help = tr("The name of the database in the JDBC URL. Use a separate database for each "
                       "purpose.")},
           {.title = tr("User"),
            .text = &DatabaseRow::user,
            .help =
                tr("The database user. In Oracle, this is the schema that contains the tables.")},
           {.title = tr("Password"),
            .text = &DatabaseRow::password,
            .help = tr("The password of this user. Leave it empty to use the one above. It is not "
                       "saved in the plan.")},
           {.title = tr("Schema"),
            .text = &DatabaseRow::schema,
            .help =
                tr("The schema with the tables, on PostgreSQL. Leave it empty for the default.")},
           {.title = tr("URL"),
            .text = &DatabaseRow::url,
            .help = tr(
                "The complete JDBC URL of this database. Leave it empty to use the connection.")},
           {tr("State"), [](const DatabaseRow &row) { return row.state.words; },
            [](const DatabaseRow &row) { return row.state.icon; }}},
          parent),
      m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &DatabaseModel::reload);
    connect(&session.passwords(), &SessionPasswords::changed, this, &DatabaseModel::reload);
    connect(&session.connectionTests(), &ConnectionTests::changed, this, &DatabaseModel::reload);
    connect(&session, &PlanSession::typingInCellFinished, this,
            &DatabaseModel::finishPasswordEntry);
    reload();
}

QVariant DatabaseModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const DatabaseRow &row = rows()[index.row()];
    const int column = index.column();
    if (role == CellDelegate::ChoicesRole)
        return column == ConnectionColumn ||
                       (row.canChooseStorageLocation && isEditable(row, column))
                   ? storageLocationChoices(row)
                   : QStringList();
    if (column == PasswordColumn && role == CellDelegate::IsPasswordRole)
        return true;
    if (column == PasswordColumn && role == Qt::EditRole)
        // Open the password editor empty, so that it never contains the stored password.
        return QString();
    return RowsModel::data(index, role);
}

Qt::ItemFlags DatabaseModel::flags(const QModelIndex &index) const
{
    const Qt::ItemFlags flags = RowsModel::flags(index);
    const bool canEdit = index.isValid() && isEditable(rows()[index.row()], index.column());
    return canEdit ? flags | Qt::ItemIsEditable : flags;
}

bool DatabaseModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::EditRole || !(flags(index) & Qt::ItemIsEditable))
        return false;
    const DatabaseRow row = rows()[index.row()];
    const QString text = withoutUnfinishedPassword(value.toString().trimmed());
    if (!index.data(CellDelegate::ChoicesRole).toStringList().isEmpty()) {
        moveToStorageLocation(row, value.toInt());
    } else if (index.column() == PasswordColumn) {
        setPassword(row, value.toString());
    } else if (index.column() == SchemaColumn || index.column() == UrlColumn) {
        m_session.update(tr("change of a database"), [&](ClusterPlan &plan) {
            Database &database = plan.databases.*databaseOfRow(row);
            (index.column() == UrlColumn ? database.url : database.schema) = text;
        });
    } else if (index.column() == NameColumn || row.isSchema) {
        renameDatabase(*sharedDatabaseForKey(row.databaseJsonKey), text);
    } else {
        m_session.update(tr("change of a database user"), [&row, &text](ClusterPlan &plan) {
            Database &database = plan.databases.*sharedDatabaseForKey(row.databaseJsonKey)->member;
            database.user = text == plan.connectionForDatabase(database).user ? QString() : text;
        });
    }
    return true;
}

QModelIndex DatabaseModel::cellForKey(const QString &settingPath) const
{
    const QString databaseJsonKey = settingPath.section(u'/', 1, 1);
    const auto row = std::ranges::find(rows(), databaseJsonKey, &DatabaseRow::databaseJsonKey);
    if (!settingPath.startsWith("databases/"_L1) || row == rows().end())
        return {};
    const QString value = settingPath.section(u'/', 2);
    static const QHash<QString, Column> columnByKey{{u"password"_s, PasswordColumn},
                                                    {u"connection"_s, ConnectionColumn},
                                                    {u"user"_s, UserColumn},
                                                    {u"schema"_s, SchemaColumn},
                                                    {u"url"_s, UrlColumn}};
    return index(static_cast<int>(row - rows().begin()),
                 columnByKey.value(value, row->isSchema ? UserColumn : NameColumn));
}

const Database *DatabaseModel::databaseAt(const QModelIndex &cell) const
{
    return cell.isValid() ? &(m_session.plan().databases.*databaseOfRow(rows()[cell.row()]))
                          : nullptr;
}

bool DatabaseModel::hasDatabaseName(const QModelIndex &cell) const
{
    return cell.column() == NameColumn && flags(cell).testFlag(Qt::ItemIsEditable) &&
           !rows()[cell.row()].canChooseStorageLocation;
}

bool DatabaseModel::shouldShowColumn(Column column) const
{
    switch (column) {
    case ConnectionColumn:
        return m_session.plan().connections.size() > 1;
    case NameColumn:
        return !std::ranges::all_of(rows(), &DatabaseRow::isSchema);
    case UserColumn:
    case PasswordColumn:
        return std::ranges::any_of(rows(), &DatabaseRow::isSchema) ||
               hasPerDatabaseUsers(m_session.plan());
    case SchemaColumn:
        return !std::ranges::all_of(rows(), &QString::isEmpty, &DatabaseRow::schema) ||
               std::ranges::any_of(m_session.plan().connections,
                                   [](const DatabaseConnection &connection) {
                                       return connection.type->name == "postgresql"_L1;
                                   });
    case UrlColumn:
        return !std::ranges::all_of(rows(), &QString::isEmpty, &DatabaseRow::url);
    default:
        return true;
    }
}

void DatabaseModel::setCreating(bool isCreating)
{
    m_isCreating = isCreating;
    reload();
}

void DatabaseModel::reload()
{
    const ClusterPlan &plan = m_session.plan();
    QList<DatabaseRow> rows;
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const bool isEmbedded = (plan.databases.*sharedDatabase.member).isEmbedded;
        if (sharedDatabase.isNeededBy(plan) ||
            (isEmbedded && sharedDatabase.presence == KeyPresence::Required))
            rows.append(rowForSharedDatabase(sharedDatabase));
    }
    rows.append(rowForLocalRegistries());
    for (DatabaseRow &row : rows) {
        const Database &database = plan.databases.*databaseOfRow(row);
        row.schema = database.schema;
        row.url = withoutUrlPassword(database.url);
        row.isOnServer = !database.isEmbedded;
    }
    setRows(rows);
}

DatabaseRow DatabaseModel::rowForSharedDatabase(const SharedDatabase &sharedDatabase) const
{
    const ClusterPlan &plan = m_session.plan();
    const Database &database = plan.databases.*sharedDatabase.member;
    const DatabaseConnection &connection = plan.connectionForDatabase(database);
    const QString name = effectiveDatabaseName(plan, database);
    DatabaseRow row{.databaseJsonKey = sharedDatabase.key,
                    .purposeTitle = Text::tr(sharedDatabase.title),
                    .connection = connectionTitle(connection),
                    .isSchema = connection.type->usesUserSchemasAsDatabases};
    if (database.isEmbedded) {
        row.canChooseStorageLocation = plan.connections.size() == 1;
        row.connection = embeddedDatabaseText();
        (row.isSchema ? row.user : row.name) =
            row.canChooseStorageLocation ? embeddedDatabaseText() : QString();
        row.state = noSetupNeededStateText();
        return row;
    }
    row.name = row.isSchema ? QString() : name;
    row.user = row.isSchema ? name : effectiveDatabaseUser(plan, database);
    row.password = m_session.passwords().all().contains(databasePasswordName(sharedDatabase.key))
                       ? QString(8, u'●')
                       : tr("same as above");
    // Look up whether the connection test found this database. If a database has a custom JDBC URL,
    // the test adds a separate connection for that URL. Add the same connections here, so that the
    // test results can be matched.
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(plan);
    const Database &testedDatabase = planWithUrlConnections.databases.*sharedDatabase.member;
    row.state = databaseExistenceState(
        planWithUrlConnections, m_session.connectionTests().tests(ServiceId::Databases),
        planWithUrlConnections.connectionForDatabase(testedDatabase),
        {effectiveDatabaseName(planWithUrlConnections, testedDatabase)}, m_isCreating);
    return row;
}

DatabaseRow DatabaseModel::rowForLocalRegistries() const
{
    const ClusterPlan &plan = m_session.plan();
    const Database &localRegistry = plan.databases.local;
    const DatabaseConnection &connection = plan.connectionForDatabase(localRegistry);
    DatabaseRow row{.databaseJsonKey = kLocalRegistryJsonKey,
                    .purposeTitle = tr("Local registry of each node"),
                    .connection = localRegistry.isEmbedded ? embeddedDatabaseText()
                                                           : connectionTitle(connection),
                    .isSchema = connection.type->usesUserSchemasAsDatabases,
                    .canChooseStorageLocation = plan.connections.size() == 1};
    QStringList names;
    for (const NodePlan &node : plan.nodes)
        names.append(node.database);
    QString &name = row.isSchema ? row.user : row.name;
    if (row.canChooseStorageLocation)
        name = row.connection;
    else if (!localRegistry.isEmbedded)
        name = tr("one per node");
    row.state =
        localRegistry.isEmbedded || names.isEmpty()
            ? noSetupNeededStateText()
            : databaseExistenceState(plan, m_session.connectionTests().tests(ServiceId::Databases),
                                     connection, names, m_isCreating);
    return row;
}

QStringList DatabaseModel::storageLocationChoices(const DatabaseRow &row) const
{
    QStringList storageLocationTitles;
    for (const DatabaseConnection &connection : m_session.plan().connections)
        storageLocationTitles.append(connectionTitle(connection));
    const SharedDatabase *sharedDatabase = sharedDatabaseForKey(row.databaseJsonKey);
    // An embedded H2 file cannot be shared between nodes, so offer it only for each node's own
    // registry database and for the metrics database (facts: databases, purposes).
    if (sharedDatabase == nullptr || sharedDatabase->tables == TableCreationMethod::MetricsScript)
        storageLocationTitles.append(embeddedDatabaseText());
    return storageLocationTitles;
}

void DatabaseModel::moveToStorageLocation(const DatabaseRow &row, int locationIndex)
{
    m_session.update(tr("move of a database"), [&row, locationIndex](ClusterPlan &plan) {
        const SharedDatabase *sharedDatabase = sharedDatabaseForKey(row.databaseJsonKey);
        const bool isEmbedded = locationIndex >= plan.connections.size();
        const QString connection = isEmbedded ? QString() : plan.connections[locationIndex].name;
        if (sharedDatabase != nullptr && isEmbedded)
            (plan.databases.*sharedDatabase->member).isEmbedded = true;
        else if (sharedDatabase != nullptr)
            moveDatabase(plan, *sharedDatabase, connection);
        else if (isEmbedded)
            embedLocalRegistries(plan);
        else
            moveLocalRegistries(plan, connection);
    });
}

void DatabaseModel::renameDatabase(const SharedDatabase &sharedDatabase, const QString &name)
{
    m_session.update(tr("change of a database name"), [&sharedDatabase, &name](ClusterPlan &plan) {
        Database &database = plan.databases.*sharedDatabase.member;
        database.isEmbedded = false;
        database.name = name;
        if (plan.connectionForDatabase(database).type->usesUserSchemasAsDatabases)
            // Clear the separate user name, because on servers such as Oracle the database name is
            // the user name.
            database.user.clear();
    });
}

void DatabaseModel::setPassword(const DatabaseRow &row, const QString &password)
{
    const QString name = databasePasswordName(row.databaseJsonKey);
    if (std::exchange(m_typedPasswordName, name) != name)
        m_passwordBeforeTyping = m_session.passwords().all().value(name);
    m_session.passwords().set(name, passwordUnlessEmpty(password));
}

/// Has the typed password tested, now that it is complete, or restores the previous one.
void DatabaseModel::finishPasswordEntry(bool isKept)
{
    const QString name = std::exchange(m_typedPasswordName, {});
    const QString previous = std::exchange(m_passwordBeforeTyping, {});
    if (name.isEmpty())
        return;
    if (isKept)
        m_session.passwords().finishEntry(name);
    else
        m_session.passwords().set(name, passwordUnlessEmpty(previous));
}

} // namespace das
