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

/// Returns the jar to download by hand if Maven is not available. This is `jar` itself, except that
/// SVNKit and its dependencies are replaced by the single SVNKit jar that WSO2 provides.
JarSource jarForManualDownload(const JarSource &jar);

/// Adds the jar at `path` to the plan, as the driver of each matching connection that has none, or
/// as an SVN client library if it is not a JDBC driver.
void addJarToPlan(ClusterPlan &plan, const QString &path);

} // namespace das
