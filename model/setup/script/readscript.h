#pragma once

/// \file
/// Chooses the files that resources/node/run/read.sh sends from a node, and assembles that script.

#include "base/profile/productprofile.h"

namespace das {

/// Selects the files that are read from a node. Its version, its record and its originals are
/// always among them.
struct FileSelection {
    /// True to read all that a new node copies, including jars, patches and applications. Otherwise
    /// only the configuration and the keystores are read.
    bool isForNewNode = false;
    QStringList furtherPaths = {}; ///< Further files, relative to the installation folder.
    /// The installation folder to try if no server is found on the host. It may be empty.
    QString usualHome = {};
};

/// Returns a script that prints the files of a node with one of the given products, for
/// parseSentHomes(). Its argument is the installation folder. Without one, it reads the folder of
/// each running server.
QByteArray readScript(const QList<ProductProfile> &profiles, const FileSelection &selection = {});

/// Returns shell patterns for the configuration files that the import compares between nodes. Each
/// is a path, or a folder followed by "/*" and a suffix.
QStringList filePatternsForNodeComparison(const ProductProfile &profile);

} // namespace das
