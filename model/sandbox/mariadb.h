#pragma once

#include "sandbox/localserver.h"

namespace das {

/// Initialises a MariaDB data folder with mariadb-install-db, unless `dataFolder` already exists.
/// `options` are passed to mariadb-install-db; by default, no database user can sign in over TCP.
///
/// Fails if the folder cannot be created, or if mariadb-install-db fails or is cancelled. A failure
/// leaves no partial data folder.
Result<> createMariaDbData(const QString &dataFolder, const QStringList &options = {},
                           const CancelCheck &isCancelled = {});

/// Returns the command for a small MariaDB server that listens only on 127.0.0.1:`port` and ignores
/// the system's configuration files.
LocalServerCommand mariaDbCommand(const QString &dataFolder, int port, const QString &logFile);

} // namespace das
