#pragma once

#include "sandbox/localserver.h"

namespace das {

/// Creates MariaDB's system tables in `dataFolder`, unless that folder exists. The folder appears
/// only when it is complete. No user can sign in over TCP, unless `options` for mariadb-install-db
/// change that.
Result<> createMariaDbData(const QString &dataFolder, const QStringList &options = {},
                           const CancelCheck &isCancelled = {});

/// Returns the command for a small MariaDB server that listens only on 127.0.0.1:`port` and ignores
/// the system's configuration files.
LocalServerCommand mariaDbCommand(const QString &dataFolder, int port, const QString &logFile);

} // namespace das
