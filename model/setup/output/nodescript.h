#pragma once

/// \file
/// Provides the shell code of resources/node/, which is compiled into the programs.

#include <QByteArray>
#include <QStringList>

#include "base/profile/productprofile.h"

namespace das {

/// The first lines of the generated scripts. They turn off ShellCheck's warnings about dollar signs
/// in single quotes and about variables that a subshell changes, which are intended.
inline const QString kScriptHeader =
    u"#!/bin/sh\n# shellcheck disable=SC2016,SC2030,SC2031\nset -u\nLC_ALL=C\nexport LC_ALL\n"_s;

QString shellAssignment(QLatin1StringView variable, const QString &value);
QString shellFlagAssignment(QLatin1StringView variable, bool isSet);
/// Returns the settings that locate the server, its configuration and its log in a folder.
QString serverPathVariables(const ProductProfile &profile);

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
