#pragma once

#include "document/planedit.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace das::test {

/// A test case from tests/data/edits. The README in that folder describes the file format.
struct EditCase {
    DocumentKind kind = DocumentKind::Xml;
    QList<EditOp> ops; ///< The edits in order; each is applied to the result of the previous edit.
    QString error;     ///< A substring of the expected error; empty if the edits must succeed.
    QByteArray before;
    std::optional<QByteArray> after; ///< The expected result; unset if the text must not change.
};

/// Parses a test case. Fails if the file is unreadable, has an unknown header, section or verb, or
/// lacks an operation or a section.
Result<EditCase> readEditCase(const QString &path);

/// Plans and applies `ops` in order. Fails with the error of the first operation that fails.
Result<SourceText> applyOps(DocumentKind kind, const SourceText &source, const QList<EditOp> &ops);

} // namespace das::test
