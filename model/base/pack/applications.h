#pragma once

/// \file Lists the applications of a node: the deployed artifacts in repository/deployment/server,
/// such as streams, event receivers and .car files (facts: files, applications). The import
/// compares them between nodes, and a new node copies them from an existing node.
/// resources/node/run/read.sh lists the same files.

#include "base/pack/packsource.h"
#include "base/profile/productprofile.h"

#include <QMap>

namespace das {

/// Maps the path of each deployed artifact, relative to the installation folder, to its SHA-256
/// hash in hexadecimal. The hash is empty if the file was not read.
using ArtifactHashes = QMap<QString, QByteArray>;

/// Returns the folder of the deployed artifacts, relative to the installation folder.
QString artifactFolder(const ProductProfile &profile);

/// Returns true if `path` belongs to a web application. DAS Setup neither reads nor copies web
/// applications, because those in the product pack are large.
bool isWebApplication(const ProductProfile &profile, const QString &path);

/// Returns the deployed artifacts of an installation folder. Returns nullopt if they cannot be
/// listed.
std::optional<ArtifactHashes> readArtifactHashes(const PackSource &home,
                                                 const ProductProfile &profile);

} // namespace das
