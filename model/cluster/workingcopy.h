#pragma once

#include <QDateTime>
#include <QStringList>

#include <optional>

namespace das {

/// The state of the Subversion working copy in which a server keeps its artifacts.
struct WorkingCopy {
    /// The URL that the server uses, whatever carbon.xml says (facts: subversion, working copy).
    QString url;
    qint64 revision =
        0; ///< The highest revision to which any of its paths was updated or committed.
    qint64 lastChangeRevision = 0; ///< The revision in which one of its paths has last changed.
    QDateTime lastChangeTime = {};
    QStringList conflictedPaths = {};
};

/// Reads the contents of the file .svn/wc.db of Subversion 1.7 or later. Returns std::nullopt if
/// the database is damaged or has another format.
std::optional<WorkingCopy> readWorkingCopy(QByteArray database);

} // namespace das
