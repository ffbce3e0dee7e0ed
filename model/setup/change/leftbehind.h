#pragma once

#include "base/pack/packsource.h"
#include "base/profile/templatevariables.h"
#include "setup/change/changeset.h"

namespace das {

/// Returns true if two JDBC URLs have the same host and port. If either cannot be parsed, the whole
/// URLs are compared without their passwords.
bool isSameServer(const QString &firstUrl, const QString &secondUrl);

/// Returns translated warnings about settings that will still contain an old address or password
/// after `changes` are applied, such as custom datasources, user stores and bind addresses. It also
/// mentions purging and load balancer settings that stay in effect.
QStringList staleSettingNotes(const ProductProfile &profile, const PackSource &pack,
                              const TemplateVariables &templateVariables,
                              const InstalledSettings &installedSettings, const ChangeSet &changes);

/// If the plan gives `node` other host names than `pack` has, also replaces the old names where an
/// administrator has entered them, such as in metrics.xml. A name that the plan still uses, or that
/// has no dot and so could be any word, only gets a note.
void replaceFormerHostNames(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodePlan &node, const PackSource &pack,
                            const InstalledSettings &installedSettings, ChangeSet &changes);

} // namespace das
