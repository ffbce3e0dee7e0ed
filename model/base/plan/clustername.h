#pragma once

#include <QString>

namespace das {

/// Returns the text from which the domain and the database names of a cluster are derived: its name
/// in lower case. Those names keep only ASCII letters and digits. If that loses a letter or the
/// whole name, the text begins with a short hash, so that two clusters still get different names.
QString distinctClusterName(const QString &clusterName);

} // namespace das
