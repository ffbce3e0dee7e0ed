#pragma once

#include <QJsonObject>
#include <QSqlDatabase>

namespace das {

/// The SQL that resets the setting bytea_output, which Qt's PostgreSQL driver changes when it
/// connects. A connection pooler would otherwise pass the changed setting on to other clients.
inline const QString kResetByteaOutputSql = QStringLiteral("RESET bytea_output");

/// Tests whether a prepared statement can still be used after its transaction has ended. This can
/// fail behind a connection pooler that switches server connections between transactions
/// (facts: databases, pgbouncer).
///
/// The connection `first` must be open. Returns {rows: [["kept"]]}, {rows: [["lost"]]} or {error}.
/// The test leaves no statement behind for other clients, even if the process is killed.
QJsonObject tryPreparedStatement(const QSqlDatabase &first);

} // namespace das
