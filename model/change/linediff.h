#pragma once

#include "change/nodechanges.h"
#include "support/literals.h"

#include <QHash>
#include <QString>

namespace das {

/// Selects whether a diff displays passwords or masks them.
enum class Passwords : quint8 { Masked, Shown };

/// The unified diff of one file.
struct FileDiff {
    /// The diff text, including the "---" and "+++" header lines. It is empty if nothing differs.
    QString unified;
    int added = 0;   ///< The number of added lines.
    int removed = 0; ///< The number of removed lines.
};

/// The path prefixes of the old and the new file in the header of a unified diff.
struct DiffPathPrefixes {
    QString before = u"a"_s;
    QString after = u"b"_s;
};

/// Returns the unified diff of one file with three lines of context. Passwords are masked after the
/// comparison, so a changed password still appears as a changed line.
FileDiff diffOf(const QString &nodeId, const FileChange &file, Passwords passwords,
                const DiffPathPrefixes &sides = {});

/// Creates the diffs for many nodes, and reuses a diff if the next node changes a file identically.
class NodeDiffs {
public:
    explicit NodeDiffs(Passwords passwords = Passwords::Masked) : m_passwordVisibility(passwords) {}

    /// Returns the same result as diffOf() with the default path prefixes.
    FileDiff diffFor(const QString &nodeId, const FileChange &file);

private:
    struct CachedDiff {
        QByteArray before;
        QByteArray after;
        FileDiff diff; ///< The hunks only, without the file header.
    };
    Passwords m_passwordVisibility;
    QHash<QString, CachedDiff>
        m_diffCacheByPath; ///< The most recent diff of each file, keyed by path.
};

} // namespace das
