#pragma once

#include "base/pack/packsource.h"
#include "base/profile/templatevariables.h"
#include "setup/change/changeset.h"

namespace das {

/// Returns true if two JDBC URLs have the same host and port. If either cannot be parsed, the whole
/// URLs are compared without their passwords.
bool isSameServer(const QString &firstUrl, const QString &secondUrl);

/// Returns a regular expression that matches `address` unless it is part of a longer address.
QString addressPattern(const QString &address);

/// Returns the numbers of the lines of `file` that contain `address`, such as "12, 40", or an empty
/// string if there is none. A line that `ignored` has too does not count.
QString linesWithAddress(const QByteArray &file, const QString &address,
                         const QByteArray &ignored = {});

/// Returns translated warnings about settings that will still contain an old address or password
/// after `changes` are applied, such as custom datasources, user stores and bind addresses. It also
/// mentions purging and load balancer settings that stay in effect.
QStringList staleSettingNotes(const ProductProfile &profile, const PackSource &pack,
                              const TemplateVariables &templateVariables,
                              const InstalledSettings &installedSettings, const ChangeSet &changes);

} // namespace das
