#pragma once

#include "probe/probe.h"

namespace das {

/// The parsed URL of the plan's Subversion repository.
struct SvnTarget {
    /// The URL scheme: "http", "https" or "svn".
    QString scheme;
    QString host;
    int port = 0;
    QString url;

    bool operator==(const SvnTarget &) const = default;
};

/// The maximum amount of data accepted on one connection to a Subversion server. It limits memory
/// use.
inline constexpr qint64 kMaxSvnConnectionBytes = qint64(16) * 1024 * 1024;

/// Parses a repository URL. Fails if the URL is invalid or contains a user, or if the nodes cannot
/// use it: svn+ssh, file, or the example URL in the original carbon.xml
/// (facts: subversion, repository).
ProbeResult<SvnTarget> parseSvnUrl(const QString &url);

/// Returns the name of the folder below the repository URL in which the nodes store the artifacts
/// of WSO2's default tenant, the super tenant (facts: subversion, repository).
QString superTenantFolder();

} // namespace das
