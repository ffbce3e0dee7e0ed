#include "cluster/workingcopy.h"

#include "support/oneline.h"

#include <QUrl>

#include <sqlite3.h>

#include <memory>

namespace das {

namespace {

/// Returns the rows of a query, or std::nullopt if it fails.
std::optional<QList<QStringList>> selectRows(sqlite3 *database, const char *query)
{
    QList<QStringList> rows;
    const auto appendRow = [](void *context, int count, char **values, char ** /*names*/) {
        QStringList &row = static_cast<QList<QStringList> *>(context)->emplaceBack();
        for (int i = 0; i < count; ++i)
            row.append(oneLine(QString::fromUtf8(values[i])));
        return SQLITE_OK;
    };
    if (sqlite3_exec(database, query, appendRow, &rows, nullptr) != SQLITE_OK)
        return std::nullopt;
    return rows;
}

/// Limits what a database from another computer can make SQLite do.
void distrustDatabase(sqlite3 *database)
{
    constexpr int kMaxInstructions = 10'000'000;
    constexpr int kMaxValueBytes = 100'000;
    sqlite3_db_config(database, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0, nullptr);
    sqlite3_db_config(database, SQLITE_DBCONFIG_ENABLE_VIEW, 0, nullptr);
    sqlite3_limit(database, SQLITE_LIMIT_LENGTH, kMaxValueBytes);
    sqlite3_progress_handler(
        database, kMaxInstructions, [](void *) { return SQLITE_INTERRUPT; }, nullptr);
}

} // namespace

// libsvn_wc is not used, because it needs the working copy as a folder on this computer.
std::optional<WorkingCopy> readWorkingCopy(QByteArray database)
{
    sqlite3 *connection = nullptr;
    const int openResult = sqlite3_open(":memory:", &connection);
    const std::unique_ptr<sqlite3, int (*)(sqlite3 *)> closer(connection, sqlite3_close);
    if (openResult != SQLITE_OK)
        return std::nullopt;
    distrustDatabase(connection);
    if (sqlite3_deserialize(connection, "main", reinterpret_cast<uchar *>(database.data()),
                            database.size(), database.size(),
                            SQLITE_DESERIALIZE_READONLY) != SQLITE_OK)
        return std::nullopt;
    const auto root =
        selectRows(connection, "SELECT root, repos_path FROM nodes JOIN repository ON repos_id = "
                               "repository.id WHERE local_relpath = '' AND op_depth = 0 LIMIT 1");
    const auto newest =
        selectRows(connection, "SELECT max(revision), max(changed_revision), max(changed_date) / "
                               "1000 FROM nodes WHERE op_depth = 0");
    const auto conflicts = selectRows(
        connection,
        "SELECT local_relpath FROM actual_node WHERE coalesce(conflict_data, tree_conflict_data, "
        "conflict_new, prop_reject) IS NOT NULL ORDER BY 1 LIMIT 1000");
    if (!root || root->isEmpty() || !newest || !conflicts)
        return std::nullopt;
    QUrl url(root->first()[0]);
    url.setPath(url.path() + u'/' + root->first()[1]);
    WorkingCopy copy{url.toString(QUrl::RemoveUserInfo), newest->first()[0].toLongLong(),
                     newest->first()[1].toLongLong(),
                     QDateTime::fromMSecsSinceEpoch(newest->first()[2].toLongLong())};
    for (const QStringList &row : *conflicts)
        copy.conflictedPaths += row;
    return copy;
}

} // namespace das
