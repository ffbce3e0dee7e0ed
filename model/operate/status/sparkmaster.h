#pragma once

/// \file
/// Asks a Spark master whether it has the application that runs the scripts. The servers' logs
/// cannot tell that (facts: spark, lost application). HostClient asks, and diagnose() judges.

#include "base/support/progresscallbacks.h"
#include "operate/logs/logfacts.h"

namespace das {

inline constexpr QLatin1StringView kLostApplicationIssueId{"spark.no-application"};

/// The state that a Spark master has reported. The values are ordered: stateOfSparkMasters() takes
/// the highest one among the masters as the state of the whole cluster.
enum class SparkMasterState : quint8 {
    Standby,
    Unknown,            ///< The master was not asked, or has not responded.
    WithoutApplication, ///< The master is the active one, and has no application.
    Recovering,         ///< The master is taking over, and no application has responded to it yet.
    WithApplication,
};

/// Returns the state in `httpResponse`, which is the page /json/ of the master `url`. Returns
/// SparkMasterState::Unknown for any other response, because another program may have the port.
SparkMasterState parseSparkMasterPage(const QByteArray &httpResponse, const QString &url);

/// Asks the master whose start is in `log`, and waits a few seconds for its response.
/// `bashCommandLine` leads to its host, and is empty if that is this computer.
SparkMasterState askSparkMaster(const LogFacts &log, const QStringList &bashCommandLine,
                                const CancelCheck &isCancelled);

} // namespace das
