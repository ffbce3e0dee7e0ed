#pragma once

#include "change/nodechanges.h"
#include "support/literals.h"

#include <QHash>
#include <QString>

namespace das {

/// Selects whether a diff displays passwords or masks them.
enum class PasswordVisibility : quint8 { Masked, Shown };

/// The unified diff of one file.
struct FileDiff {
    /// The diff text, including the "---" and "+++" header lines. It is empty if nothing differs.
    QString unified;
    int addedLineCount = 0;   ///< The number of added lines.
    int removedLineCount = 0; ///< The number of removed lines.
};

/// The path prefixes of the old and the new file in the header of a unified diff.
struct DiffPathPrefixes {
    QString before = u"a"_s;
    QString after = u"b"_s;
};

/// Returns the unified diff of one file with three lines of context. Passwords are masked after the
/// comparison, so a changed password still appears as a changed line.
FileDiff unifiedDiff(const QString &nodeId, const FileChange &file,
                     PasswordVisibility passwordVisibility,
                     const DiffPathPrefixes &pathPrefixes = {});

/// Creates the diffs of configuration files for many nodes. Most nodes change a file in the same
/// way, so the latest diff of each file is cached.
class NodeDiffCache {
public:
    explicit NodeDiffCache(PasswordVisibility passwordVisibility = PasswordVisibility::Masked)
        : m_passwordVisibility(passwordVisibility)
    {
    }

    /// Returns the same diff as unifiedDiff() with the default path prefixes, but reuses the cached
    /// hunks if the previous node had the same change to this file.
    FileDiff cachedUnifiedDiff(const QString &nodeId, const FileChange &file);

private:
    struct CachedDiff {
        QByteArray before;
        QByteArray after;
        FileDiff diff; ///< The hunks only, without the file header.
    };
    PasswordVisibility m_passwordVisibility;
    /// The most recent diff of each file.
    QHash<QString, CachedDiff> m_diffCacheByPath;
};

} // namespace das
