#pragma once

/// \file
/// Judges the form of JDBC URLs, and the URL parameters that decide which server of a list gets the
/// writes. `check` and the connection test both report these problems.

#include "base/pack/jars.h"
#include "base/plan/clusterplan.h"

namespace das {

/// A JDBC URL of the plan that no driver can use. Its texts never quote the URL, which may contain
/// a password.
struct MalformedUrl {
    QString planKey; ///< The path of the URL in the plan, such as "connections/main/url".
    QString message;
    QString remedy;
};

/// Returns the malformed URLs of the connections, the databases and the nodes of `plan` (facts:
/// databases, jdbc url).
QList<MalformedUrl> findMalformedUrls(const ClusterPlan &plan);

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
/// `driver` is the jar of that connection, whose version may be unknown (facts: databases, several
/// hosts).
QList<UrlProblem> findUrlProblems(const ClusterPlan &plan, const DatabaseConnection &connection,
                                  const JarInfo &driver);

} // namespace das
