#pragma once

#include <QJsonObject>
#include <QSqlDatabase>

namespace das {

/// The SQL that resets the setting bytea_output, which Qt's PostgreSQL driver changes when it
/// connects. A connection pooler would otherwise pass the changed setting on to other clients.
inline const QString kUndoDriverSettingsSql = QStringLiteral("RESET bytea_output");

/// Finds out whether a prepared statement of PostgreSQL's protocol survives its transaction. It
/// does not behind a connection pooler that lends a server connection for one transaction at a
/// time, unless the pooler manages prepared statements itself (facts: databases, pgbouncer).
///
/// `first` must be open. Returns {rows: [["kept"]]}, {rows: [["lost"]]} or {error}. The statement
/// never stays on a server connection that other clients use, even if the process is killed.
QJsonObject tryPreparedStatement(const QSqlDatabase &first);

} // namespace das
