#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "profile/templatevariables.h"

namespace das {

/// Returns true if two JDBC URLs have the same host and port. If either cannot be parsed, the whole
/// URLs are compared without their passwords.
bool isSameServer(const QString &firstUrl, const QString &secondUrl);

/// Returns translated warnings about settings that will still contain an old address or password
/// after `changes` are applied, such as custom datasources, user stores and bind addresses. It also
/// mentions purging and load balancer settings that stay in effect.
QStringList staleSettingNotes(const ProductProfile &profile, const PackSource &pack,
                              const TemplateVariables &templateVariables,
                              const InstalledSettings &installedSettings,
                              const NodeChanges &changes);

} // namespace das
