#pragma once

/// \file
/// Converts between a ClusterPlan and the JSON of a .dasplan file. The wizard and the command line
/// both load and save plans through these functions.
#include "base/plan/clusterplan.h"
#include "base/support/result.h"

#include <QByteArray>

namespace das {

/// Says whose plan is read, because a plan of an older format gets some safe values.
enum class PlanOrigin : quint8 {
    User,
    /// The copy on a node or in a zip. It describes what was installed, so its meaning never
    /// changes.
    StoredCopy,
};

/// Parses the contents of a plan file, which may have an older format. Fails on invalid JSON, a
/// missing or duplicate key, a value of the wrong type or form, a password key, or an unsupported
/// format version.
///
/// The error contains `file`, the line number and the path of the key, such as "nodes/0/port".
Result<ClusterPlan> planFromJson(const QByteArray &json, const QString &file,
                                 PlanOrigin origin = PlanOrigin::User);

/// Serializes the plan as UTF-8 JSON. The keys follow the order of the tables in settings.cpp, and
/// unrecognized keys come last in each object.
QByteArray planToJson(const ClusterPlan &plan);

} // namespace das
