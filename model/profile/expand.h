#pragma once

#include "profile/facts.h"

namespace das {

/// The names in the ${name} placeholders of `text`.
QStringList placeholdersIn(const QString &text);

/// `text` with the facts in place of their names.
QString filledIn(const QString &text, const Facts &facts);

/// The edits of `file` that apply under `facts`, placeholders filled in. In XML fragments the
/// values are escaped for XML; elsewhere they stay plain, since the editor of the file's kind
/// escapes them.
QList<EditOp> expand(const FileTemplate &file, const Facts &facts);

} // namespace das
