#pragma once

#include <QHash>
#include <QStringList>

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

/// Returns the jump hosts in `settings`, which is the output of `ssh -G`, starting with the
/// nearest. Each has the form "[USER@]HOST[:PORT]". A ProxyCommand counts if it only runs `ssh -W`.
QStringList jumpHostsInSettings(const QString &settings);

/// Returns the arguments of ssh that name the destination "[USER@]HOST[:PORT]".
QStringList destinationArguments(const QString &destination);

} // namespace das
