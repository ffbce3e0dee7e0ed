#pragma once

#include <QHash>
#include <QString>

namespace das {

/// Returns the folder in which ssh looks for the user's configuration. Like ssh, this function
/// takes the home folder from the user database and ignores $HOME.
QString userSshFolder();

/// Returns the aliases in the file "config" of `sshFolder` and the files it includes, keyed by
/// their lowercase HostName. A plan contains addresses, but the user's settings may be under an
/// alias.
///
/// An address is omitted if a Host line names it, or if several entries have it as their HostName.
QHash<QString, QString> readHostAliases(const QString &sshFolder);

} // namespace das
