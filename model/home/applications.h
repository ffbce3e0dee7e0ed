#pragma once

/// \file
/// Lists the applications of a node: the artifacts in repository/deployment/server, such as
/// streams, event receivers and .car files (facts: files, applications). `import` compares them,
/// and a new node copies those of its peer. resources/node/snapshot.sh lists the same files.

#include "pack/packsource.h"
#include "profile/productprofile.h"

#include <QMap>

namespace das {

/// The SHA-256 hashes of a node's applications in hexadecimal, by their paths in the installation
/// folder. A hash is empty if only the name of the file is known.
using Applications = QMap<QString, QByteArray>;

/// Returns the folder of the applications, relative to the installation folder.
QString applicationFolder(const ProductProfile &profile);

/// Returns true if `path` stands for a web application. Those of the pack are large, so DAS Setup
/// neither reads nor copies any of them.
bool isWebApplication(const ProductProfile &profile, const QString &path);

/// Returns the applications of an installation folder or a snapshot. Returns std::nullopt if they
/// are unknown, as for a snapshot of an earlier version.
std::optional<Applications> readApplications(const PackSource &home, const ProductProfile &profile);

} // namespace das
