#pragma once

#include <QHash>
#include <QString>

namespace das {

/// Returns the folder in which ssh looks for the user's configuration. Like ssh, this function
/// takes the home folder from the user database and ignores $HOME.
QString userSshFolder();

/// Reads the user's SSH configuration in `sshFolder`, and returns a map from each lowercase
/// HostName to its Host alias. Connecting through the alias applies the user's settings for that
/// host.
///
/// A HostName is omitted if it has several aliases, or if a Host line lists that name directly.
QHash<QString, QString> readHostAliases(const QString &sshFolder);

} // namespace das
