#pragma once

#include "pack/packsurvey.h"
#include "plan/clusterplan.h"
#include "support/longwork.h"

namespace das {

/// Returns the JDBC drivers and SVN client libraries that the nodes need but that are neither in
/// the plan nor in the product pack or installation folders.
QList<JarSource> missingJars(const ClusterPlan &plan, const PackSurveys &packs);

/// Downloads `jar` into jarDownloadFolder(), unless it is already there, and returns its path.
/// Maven does the download, so the user's mirrors and proxies apply. Fails if Maven is missing or
/// fails, if the SHA-256 hash is wrong, or if `isCancelled` returns true.
Result<QString> downloadJar(const JarSource &jar, const CancelCheck &isCancelled);

/// Returns the jar that the user should download in place of `jar` if Maven is not available.
/// WSO2's all-in-one SVNKit jar replaces SVNKit and its dependencies. Any other jar is returned
/// unchanged.
JarSource jarForManualDownload(const JarSource &jar);

/// Adds the jar at `path` to the plan. A JDBC driver is assigned to each connection of its database
/// type that has no driver yet. Any other jar is added as a Subversion client library.
void addJarToPlan(ClusterPlan &plan, const QString &path);

} // namespace das
