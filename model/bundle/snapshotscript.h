#pragma once

#include "profile/productprofile.h"

namespace das {

/// Returns the shell variables for resources/node/secrets.sh, which masks secrets before files
/// leave a node. They list the configuration values that may stay readable.
///
/// The result always covers all products, because a file must be masked in exactly the same way
/// when it is copied from a node and when it is checked there later.
QString secretMaskingShellVariables();

/// Returns the shell assignments that resources/node/snapshot.sh needs to copy a node of any of
/// `profiles`. `usualHome` is the installation folder to try if no server is found; it may be
/// empty.
QString snapshotShellVariables(const QList<ProductProfile> &profiles, const QString &usualHome);

/// Returns shell patterns for the configuration files that the import compares between nodes. Each
/// is a path, or a folder followed by "/*" and a suffix.
QStringList filePatternsForNodeComparison(const ProductProfile &profile);

} // namespace das
