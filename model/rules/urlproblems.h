#pragma once

/// \file
/// Judges the URL parameters that decide which server of a list gets the writes. `check` and the
/// connection test both report these problems (facts: databases, several hosts).

#include "pack/jars.h"
#include "plan/clusterplan.h"

namespace das {

/// A reason why the nodes may not write to their database with a JDBC URL of the plan.
struct UrlProblem {
    QString message;
    QString parameter = {};  ///< The "name=value" that solves the problem, if there is one.
    bool losesWrites = true; ///< False if writes are only delayed, or fail only in some clusters.
    bool isInCompleteUrl = false; ///< True if DatabaseConnection::urlOptions has no effect on it.

    QString remedy() const;
    bool operator==(const UrlProblem &) const = default;
};

/// Returns the problems of the MySQL and PostgreSQL URLs that use `connection`, each of them once.
/// `driver` is the jar of that connection, whose version may be unknown.
QList<UrlProblem> findUrlProblems(const ClusterPlan &plan, const DatabaseConnection &connection,
                                  const JarInfo &driver);

} // namespace das
