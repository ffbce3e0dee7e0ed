#pragma once

/// \file
/// Declares the settings with which a connection pool survives restarts and switchovers of its
/// database (facts: databases, pools).

#include "base/plan/clusterplan.h"

#include <QMap>

namespace das {

/// Values in the <configuration> element of a datasource, by element name.
using PoolSettings = QMap<QString, QString>;

/// The element names that missingPoolSettings() looks at.
inline constexpr std::array kPoolSettingNames{"testOnBorrow"_L1, "validationInterval"_L1,
                                              "validationQuery"_L1, "maxAge"_L1};

/// Returns the settings that a pool needs in addition to `current`. A value that no product pack
/// has is the choice of an administrator, and is not replaced. `validationQuery` is the query for
/// the datasource's type of server.
PoolSettings missingPoolSettings(const PoolSettings &current, const QString &validationQuery);

/// Returns `settings` as XML elements on one line, for messages.
QString poolSettingsAsXml(const PoolSettings &settings);

} // namespace das
