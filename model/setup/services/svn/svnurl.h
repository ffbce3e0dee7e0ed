#pragma once

#include "setup/services/probe.h"

namespace das {

/// The parsed URL of the plan's Subversion repository.
struct SvnTarget {
    /// The URL scheme: "http", "https" or "svn".
    QString scheme;
    QString host;
    int port = 0;
    QString url;
};

/// The maximum amount of data accepted on one connection to a Subversion server. It limits memory
/// use.
inline constexpr qint64 kMaxSvnConnectionBytes = qint64(16) * 1024 * 1024;

/// Parses a Subversion repository URL. Fails if the URL is invalid, contains a user name or is the
/// placeholder from carbon.xml. DAS cannot use svn+ssh:// and file:// URLs, so they fail too
/// (facts: subversion, repository).
ProbeResult<SvnTarget> parseSvnUrl(const QString &url);

} // namespace das
