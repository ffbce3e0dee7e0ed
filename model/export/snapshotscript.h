#pragma once

#include "profile/productprofile.h"

namespace das {

/// Returns the shell variables for resources/node/secrets.sh, which masks secrets before files
/// leave a node. They list the configuration values that may stay readable.
///
/// The result covers all built-in profiles, whichever `profiles` are passed. A node masks its files
/// again when it applies a bundle, and must then get the same text as in the snapshot.
QString maskingVariables(const QList<ProductProfile> &profiles);

/// Returns the shell assignments that resources/node/snapshot.sh needs to copy a node of any of
/// `profiles`. `usualHome` is the installation folder to try if no server is found; it may be
/// empty.
QString snapshotVariables(const QList<ProductProfile> &profiles, const QString &usualHome);

/// Returns shell patterns for the configuration files that the import compares between nodes. Each
/// is a path, or a folder followed by "/*" and a suffix.
QStringList comparedFilePatterns(const ProductProfile &profile);

} // namespace das
