#pragma once

#include "base/document/planedit.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace das::test {

/// A test case for editing a configuration file. See the README in tests/data/edits for its format.
struct EditCase {
    DocumentKind kind = DocumentKind::Xml;
    QList<EditOp> ops; ///< The edits in order; each is applied to the result of the previous edit.
    QString error;     ///< A substring of the expected error; empty if the edits must succeed.
    QByteArray before;
    std::optional<QByteArray> after; ///< The expected result; unset if the text must not change.
};

/// Reads a test case from the file `path`. Fails if the file is unreadable, malformed or
/// incomplete.
Result<EditCase> readEditCase(const QString &path);

/// Applies the edit operations `ops` to `source` in order and returns the edited text. Fails as
/// soon as one operation fails.
Result<SourceText> applyEditOperations(DocumentKind kind, const SourceText &source,
                                       const QList<EditOp> &ops);

} // namespace das::test
