#pragma once

#include "base/support/literals.h"
#include "setup/change/changeset.h"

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

/// Returns the unified diff of one file with up to three lines of context, which must be in
/// FileChange::bytesInPack. Passwords are masked after the comparison, so a changed password still
/// appears as a changed line. A file that a new node copies is listed by name, with only those
/// lines that are edited in it.
FileDiff unifiedDiff(const QString &nodeId, const FileChange &file,
                     PasswordVisibility passwordVisibility);

} // namespace das
