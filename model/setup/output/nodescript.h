#pragma once

/// \file
/// Provides the shell code of resources/node/, which is compiled into the programs.

#include <QByteArray>
#include <QStringList>

namespace das {

/// Returns the paths of the scripts in `folder`, relative to resources/node/ and sorted by name.
QStringList shellFilePaths(const QString &folder);

/// Returns the contents of the files `paths` in resources/node/, one after the other.
QByteArray shellFiles(const QStringList &paths);

/// Returns the paths of node.sh and of the parts that it loads, relative to resources/node/. Every
/// bundle has these files at the same paths in its folder das-setup/.
QStringList nodeScriptPaths();

/// Returns the first sections of lib/server.sh, which find a server and its systemd unit. The
/// scripts of run/ and operate/ begin with them, so that they give the same answers as node.sh.
QByteArray sharedServerCode();

} // namespace das
