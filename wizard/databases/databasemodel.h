#pragma once

#include "databases/databasetests.h"
#include "widgets/rowsmodel.h"

namespace das {

class PlanSession;
struct SharedDatabase;

/// One row of the table on the Databases page: a shared database, or the nodes' local registries.
struct DatabaseRow {
    /// The database's key in the plan file, such as "users"; "local" for the local registries.
    QString purpose;
    QString purposeTitle; ///< The purpose for display, such as "Shared registry".
    QString connection;
    QString name = {};
    QString user = {};
    QString password = {}; ///< A placeholder that shows whether a password is set.
    bool isSchema = false; ///< Whether the database is a user (schema), as in Oracle.
    /// Whether the name cell shows the location of the database and offers a list of locations.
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

    /// Rebuilds the rows from the plan and the test results. The model also reloads automatically,
    /// but other receivers of a change signal may run first.
    void reload();
    /// Returns the cell that shows the plan key `fieldKey`, or an invalid index if no cell does.
    QModelIndex cellForKey(const QString &fieldKey) const;
    /// Returns whether `column` contains useful information for the current plan.
    bool isColumnNeeded(Column column) const;

private:
    DatabaseRow sharedRow(const SharedDatabase &shared) const;
    DatabaseRow localRow() const;
    /// Returns the titles of the locations that the database in `row` can be moved to.
    QStringList locationChoices(const DatabaseRow &row) const;
    void moveToLocation(const DatabaseRow &row, int locationIndex);
    void rename(const SharedDatabase &shared, const QString &name);
    void setPassword(const DatabaseRow &row, const QString &password);

    PlanSession &m_session;
};

} // namespace das
