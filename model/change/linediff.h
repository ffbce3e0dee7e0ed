#pragma once

#include "change/nodechanges.h"
#include "support/literals.h"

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

/// Returns true if `file` overwrites an edit that was made since its content was `deployed`. That
/// is the case if it changes a line that the edit has written, or brings back one that it has
/// removed.
bool overwritesEdit(const FileChange &file, const QByteArray &deployed);

} // namespace das
