#pragma once

#include "databases/databasetests.h"
#include "widgets/rowsmodel.h"

namespace das {

class PlanSession;
struct SharedDatabase;

/// What the cluster keeps in databases, as a row of the table.
struct DatabaseRow {
    QString purpose; ///< key of the plan file: "users"; "local" for each node's own registry
    QString holds;   ///< "Shared registry"
    QString connection;
    QString name = {};
    QString account = {};
    QString password = {};  ///< only whether there is one
    bool isAccount = false; ///< the database is an account there
    bool isChosen = false;  ///< its name says where it lies, and is chosen from a list
    StateText state = {};

    bool operator==(const DatabaseRow &) const = default;
};

/// What goes where: the shared databases, then the nodes' own.
class DatabaseModel : public RowsModel<DatabaseRow> {
    Q_OBJECT

public:
    enum Column : quint8 {
        HoldsColumn,
        ConnectionColumn,
        NameColumn,
        AccountColumn,
        PasswordColumn,
        StateColumn
    };

    explicit DatabaseModel(PlanSession &session, QObject *parent = nullptr);

    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

    /// What the plan and the tests say now; comes by itself, but after others heard of a change.
    void reload();
    /// The cell of a key of the plan file, or an invalid index.
    QModelIndex cellOf(const QString &where) const;
    /// Whether a column says something in this plan.
    bool isNeeded(Column column) const;

private:
    DatabaseRow sharedRow(const SharedDatabase &shared) const;
    DatabaseRow localRow() const;
    /// Where a row may lie, in words.
    QStringList placesOf(const DatabaseRow &row) const;
    void move(const DatabaseRow &row, int place);
    void rename(const SharedDatabase &shared, const QString &name);
    void setPassword(const DatabaseRow &row, const QString &password);

    PlanSession &m_session;
};

} // namespace das
