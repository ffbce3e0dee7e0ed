#pragma once

#include "pack/packsurvey.h"
#include "plan/clusterplan.h"
#include "support/longwork.h"

namespace das {

/// The jars that the nodes need, and that neither the plan nor its packs have.
QList<JarSource> missingJars(const ClusterPlan &plan, const PackSurveys &packs);

/// The path of the jar in jarFolder(). Unless it is there, Maven downloads it, with the user's
/// mirrors and proxies. Fails if its SHA-256 differs, and soon after `isCancelled` says true.
Result<QString> downloadJar(const JarSource &jar, const CancelCheck &isCancelled);

/// What people download instead, from its page: the same jar, or WSO2's bundle for a part of
/// SVNKit.
JarSource withoutMaven(const JarSource &jar);

/// Enters the file of one of missingJars() in the plan.
void useJar(ClusterPlan &plan, const QString &path);

} // namespace das
