#include "databases/databasemodel.h"

#include "databases/databaseedits.h"
#include "plan/databaseservers.h"
#include "session/plansession.h"
#include "support/text.h"
#include "widgets/celldelegate.h"

#include <algorithm>

namespace das {

namespace {

const QString kLocal = u"local"_s;

const SharedDatabase *sharedOf(const QString &purpose)
{
    const auto found = std::ranges::find(sharedDatabases(), purpose, &SharedDatabase::key);
    return found == sharedDatabases().end() ? nullptr : &*found;
}

QString embeddedText()
{
    return DatabaseModel::tr("H2 file on each node");
}

StateText nothingToDo()
{
    return {u"skipped"_s, DatabaseModel::tr("no setup needed")};
}

bool isEditable(const DatabaseRow &row, int column)
{
    const bool isPlaced = row.purpose == kLocal || row.isChosen; // there is nothing but its place
    switch (column) {
    case DatabaseModel::NameColumn:
        return !row.isAccount && (!isPlaced || row.isChosen);
    case DatabaseModel::AccountColumn:
        return !isPlaced || (row.isAccount && row.isChosen);
    case DatabaseModel::PasswordColumn:
        return !isPlaced;
    default:
        return column == DatabaseModel::ConnectionColumn;
    }
}

} // namespace

DatabaseModel::DatabaseModel(PlanSession &session, QObject *parent)
    : RowsModel(
          {{tr("Purpose"), &DatabaseRow::holds},
           {.title = tr("Connection"),
            .text = &DatabaseRow::connection,
            .help = tr("The server that hosts the database. Press Alt+Down to choose.")},
           {.title = tr("Database"),
            .text = &DatabaseRow::name,
            .help = tr("The name of the database in the JDBC URL. Use a separate database for each "
                       "purpose.")},
           {.title = tr("User"),
            .text = &DatabaseRow::account,
            .help =
                tr("The database user. In Oracle, this is the schema that contains the tables.")},
           {.title = tr("Password"),
            .text = &DatabaseRow::password,
            .help = tr("The password of this user. Leave it empty to use the one above. It is not "
                       "saved in the plan.")},
           {tr("State"), [](const DatabaseRow &row) { return row.state.words; },
            [](const DatabaseRow &row) { return row.state.icon; }}},
          parent),
      m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &DatabaseModel::reload);
    connect(&session, &PlanSession::secretsChanged, this, &DatabaseModel::reload);
    connect(&ConnectionTests::of(session), &ConnectionTests::changed, this, &DatabaseModel::reload);
    reload();
}

QVariant DatabaseModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const DatabaseRow &row = rows()[index.row()];
    const int column = index.column();
    if (role == CellDelegate::ChoicesRole)
        return column == ConnectionColumn || (row.isChosen && isEditable(row, column))
                   ? placesOf(row)
                   : QStringList();
    if (column == PasswordColumn && role == CellDelegate::SecretRole)
        return true;
    if (column == PasswordColumn && role == Qt::EditRole)
        return QString(); // what is typed takes its place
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
    const QString text = value.toString().trimmed();
    if (!index.data(CellDelegate::ChoicesRole).toStringList().isEmpty()) {
        move(row, value.toInt());
    } else if (index.column() == PasswordColumn) {
        setPassword(row, value.toString());
    } else if (index.column() == NameColumn || row.isAccount) {
        rename(*sharedOf(row.purpose), text);
    } else {
        m_session.update(tr("change of a database user"), [&row, &text](ClusterPlan &plan) {
            Database &database = plan.databases.*sharedOf(row.purpose)->member;
            database.user = text == plan.connectionOf(database).user ? QString() : text;
        });
    }
    return true;
}

QModelIndex DatabaseModel::cellOf(const QString &where) const
{
    const QString purpose = where.section(u'/', 1, 1);
    const auto row = std::ranges::find(rows(), purpose, &DatabaseRow::purpose);
    if (!where.startsWith("databases/"_L1) || row == rows().end())
        return {};
    const QString value = where.section(u'/', 2);
    const Column column = value == "password"_L1                 ? PasswordColumn
                          : value == "connection"_L1             ? ConnectionColumn
                          : value == "user"_L1 || row->isAccount ? AccountColumn
                                                                 : NameColumn;
    return index(static_cast<int>(row - rows().begin()), column);
}

bool DatabaseModel::isNeeded(Column column) const
{
    switch (column) {
    case ConnectionColumn:
        return m_session.plan().connections.size() > 1;
    case NameColumn:
        return !std::ranges::all_of(rows(), &DatabaseRow::isAccount);
    case AccountColumn:
    case PasswordColumn:
        return std::ranges::any_of(rows(), &DatabaseRow::isAccount) ||
               hasAccounts(m_session.plan());
    default:
        return true;
    }
}

void DatabaseModel::reload()
{
    const ClusterPlan &plan = m_session.plan();
    QList<DatabaseRow> rows;
    for (const SharedDatabase &shared : sharedDatabases()) {
        const bool isFile = (plan.databases.*shared.member).isEmbedded;
        if (shared.isNeededBy(plan) || (isFile && shared.presence == Presence::Required))
            rows.append(sharedRow(shared));
    }
    rows.append(localRow());
    setRows(rows);
}

DatabaseRow DatabaseModel::sharedRow(const SharedDatabase &shared) const
{
    const ClusterPlan &plan = m_session.plan();
    const Database &database = plan.databases.*shared.member;
    const DatabaseConnection &connection = plan.connectionOf(database);
    const QString name = databaseNameOf(plan, database);
    DatabaseRow row{.purpose = shared.key,
                    .holds = Text::tr(shared.title),
                    .connection = connectionTitle(connection),
                    .isAccount = connection.type->usesUserAsDatabase};
    if (database.isEmbedded) {
        row.isChosen = plan.connections.size() == 1;
        row.connection = embeddedText();
        (row.isAccount ? row.account : row.name) = row.isChosen ? embeddedText() : QString();
        row.state = nothingToDo();
        return row;
    }
    row.name = row.isAccount ? QString() : name;
    row.account = row.isAccount ? name : userOf(plan, database);
    row.password = m_session.secrets().contains(databasePasswordName(shared.key))
                       ? QString(8, u'●')
                       : tr("same as above");
    const ClusterPlan all = withConnectionsForUrls(plan); // as it is tested
    const Database &tested = all.databases.*shared.member;
    row.state = databaseState(ConnectionTests::of(m_session).tests({kDatabaseProbe}),
                              all.connectionOf(tested), {databaseNameOf(all, tested)});
    return row;
}

DatabaseRow DatabaseModel::localRow() const
{
    const ClusterPlan &plan = m_session.plan();
    const Database &local = plan.databases.local;
    const DatabaseConnection &connection = plan.connectionOf(local);
    DatabaseRow row{.purpose = kLocal,
                    .holds = tr("Local registry (one per node)"),
                    .connection = local.isEmbedded ? embeddedText() : connectionTitle(connection),
                    .isAccount = connection.type->usesUserAsDatabase,
                    .isChosen = plan.connections.size() == 1};
    QStringList names;
    for (const NodePlan &node : plan.nodes)
        names.append(node.database);
    QString &name = row.isAccount ? row.account : row.name;
    if (row.isChosen)
        name = row.connection;
    else if (!local.isEmbedded)
        name = tr("one per node");
    row.state = local.isEmbedded || names.isEmpty()
                    ? nothingToDo()
                    : databaseState(ConnectionTests::of(m_session).tests({kDatabaseProbe}),
                                    connection, names);
    return row;
}

QStringList DatabaseModel::placesOf(const DatabaseRow &row) const
{
    QStringList places;
    for (const DatabaseConnection &connection : m_session.plan().connections)
        places.append(connectionTitle(connection));
    const SharedDatabase *shared = sharedOf(row.purpose);
    // What all nodes share must not be a file of each; the metrics may (facts: databases,
    // purposes).
    if (shared == nullptr || shared->tables == TableSource::MetricsScript)
        places.append(embeddedText());
    return places;
}

void DatabaseModel::move(const DatabaseRow &row, int place)
{
    m_session.update(tr("move of a database"), [&row, place](ClusterPlan &plan) {
        const SharedDatabase *shared = sharedOf(row.purpose);
        const bool isFile = place >= plan.connections.size();
        const QString connection = isFile ? QString() : plan.connections[place].name;
        if (shared != nullptr && isFile)
            (plan.databases.*shared->member).isEmbedded = true;
        else if (shared != nullptr)
            moveDatabase(plan, *shared, connection);
        else if (isFile)
            embedLocal(plan);
        else
            moveLocal(plan, connection);
    });
}

void DatabaseModel::rename(const SharedDatabase &shared, const QString &name)
{
    m_session.update(tr("change of a database name"), [&shared, &name](ClusterPlan &plan) {
        Database &database = plan.databases.*shared.member;
        database.isEmbedded = false;
        database.name = name;
        if (plan.connectionOf(database).type->usesUserAsDatabase)
            database.user.clear(); // the name is who signs in
    });
}

void DatabaseModel::setPassword(const DatabaseRow &row, const QString &password)
{
    Secrets secrets = m_session.secrets();
    const QString name = databasePasswordName(row.purpose);
    if (password.isEmpty())
        secrets.remove(name);
    else
        secrets.insert(name, password);
    m_session.setSecrets(secrets);
}

} // namespace das
