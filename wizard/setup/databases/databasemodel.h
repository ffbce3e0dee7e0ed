#pragma once

#include "frame/widgets/rowsmodel.h"
#include "setup/databases/databasetests.h"

namespace das {

class PlanSession;
struct Database;
struct SharedDatabase;

/// One row of the table on the Databases page. Each shared database has a row. One more row covers
/// the "local registries", which are the registry databases that each node has for itself.
struct DatabaseRow {
    /// The database's JSON key in the plan file, such as "users" or "local".
    QString databaseJsonKey;
    QString purposeTitle; ///< The purpose for display, such as "Shared registry".
    QString connection;
    QString name = {};
    QString user = {};
    /// The text of the password cell: dots if the database has its own password, or a text such as
    /// "same as above". It is never the real password.
    QString password = {};
    /// True if this "database" is really the schema of a database user, as on Oracle.
    bool isSchema = false;
    /// If true, the Name column lets the user choose where the database is stored: on one of the
    /// servers or in an embedded H2 file. If false, it holds the database name.
    bool canChooseStorageLocation = false;
    QString schema = {};
    QString url = {};
    bool isOnServer = false;
    StateText state = {};

    bool operator==(const DatabaseRow &) const = default;
};

/// An editable table model of the cluster's databases, shown on the Databases page.
class DatabaseModel : public RowsModel<DatabaseRow> {
    Q_OBJECT

public:
    enum Column : quint8 {
        PurposeColumn,
        ConnectionColumn,
        NameColumn,
        UserColumn,
        PasswordColumn,
        SchemaColumn,
        UrlColumn,
        StateColumn
    };

    explicit DatabaseModel(PlanSession &session, QObject *parent = nullptr);

    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

    /// Rebuilds the rows immediately from the plan and the test results. Callers rarely need this,
    /// because the model also reloads itself after each change.
    void reload();
    /// Sets whether the missing databases are shown as being created.
    void setCreating(bool isCreating);
    /// Returns the table cell that edits a setting, such as "databases/users/name". Returns an
    /// invalid index if the table has no cell for the setting.
    QModelIndex cellForKey(const QString &settingPath) const;
    /// Returns the database of the plan in the row of `cell`, or nullptr for an invalid index.
    const Database *databaseAt(const QModelIndex &cell) const;
    /// Returns true if `cell` takes the name of a database as text.
    bool hasDatabaseName(const QModelIndex &cell) const;
    /// Returns whether the table needs `column`. For example, the connection column is hidden if
    /// the plan has only one database server.
    bool shouldShowColumn(Column column) const;

private:
    DatabaseRow rowForSharedDatabase(const SharedDatabase &sharedDatabase) const;
    DatabaseRow rowForLocalRegistries() const;
    /// Returns the items of the combo box that chooses where a database is stored: each database
    /// server, and then the embedded H2 file if this database may be embedded.
    QStringList storageLocationChoices(const DatabaseRow &row) const;
    void moveToStorageLocation(const DatabaseRow &row, int locationIndex);
    void renameDatabase(const SharedDatabase &sharedDatabase, const QString &name);
    void setPassword(const DatabaseRow &row, const QString &password);
    void finishPasswordEntry(bool isKept);

    PlanSession &m_session;
    bool m_isCreating = false;
    QString m_typedPasswordName; ///< Empty unless the user is typing in a password cell.
    QString m_passwordBeforeTyping;
};

} // namespace das
