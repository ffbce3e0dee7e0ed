#pragma once

#include "databases/databasetests.h"
#include "widgets/rowsmodel.h"

namespace das {

class PlanSession;
struct SharedDatabase;

/// One row of the table on the Databases page. It describes either one database that all nodes
/// share, or the local registry databases of all nodes together.
struct DatabaseRow {
    /// The database's key in the plan file, such as "users"; "local" for the local registries.
    QString purpose;
    QString purposeTitle; ///< The purpose for display, such as "Shared registry".
    QString connection;
    QString name = {};
    QString user = {};
    QString password = {}; ///< A placeholder that shows whether a password is set.
    bool isSchema = false; ///< Whether the database is a user (schema), as in Oracle.
    /// Whether the name cell is a combo box for choosing where the database is stored (on a server
    /// or in an embedded file) instead of a text field for its name.
    bool hasLocationChoice = false;
    StateText state = {};

    bool operator==(const DatabaseRow &) const = default;
};

/// An editable table model that lists the shared databases, followed by the local registries.
class DatabaseModel : public RowsModel<DatabaseRow> {
    Q_OBJECT

public:
    enum Column : quint8 {
        PurposeColumn,
        ConnectionColumn,
        NameColumn,
        UserColumn,
        PasswordColumn,
        StateColumn
    };

    explicit DatabaseModel(PlanSession &session, QObject *parent = nullptr);

    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

    /// Rebuilds the rows from the plan and the test results. This happens automatically after each
    /// change. Call it directly only if you need up-to-date rows while handling the same change.
    void reload();
    /// Returns the cell that shows the plan setting at the path `fieldKey`, or an invalid index if
    /// no cell shows it.
    QModelIndex cellForKey(const QString &fieldKey) const;
    /// Returns whether `column` contains useful information for the current plan.
    bool shouldShowColumn(Column column) const;

private:
    DatabaseRow rowForSharedDatabase(const SharedDatabase &sharedDatabase) const;
    DatabaseRow rowForLocalRegistries() const;
    /// Returns the places where the database in `row` can be stored: the title of each server
    /// connection, followed by the embedded database if that is allowed.
    QStringList locationChoices(const DatabaseRow &row) const;
    void moveToLocation(const DatabaseRow &row, int locationIndex);
    void rename(const SharedDatabase &sharedDatabase, const QString &name);
    void setPassword(const DatabaseRow &row, const QString &password);

    PlanSession &m_session;
};

} // namespace das
