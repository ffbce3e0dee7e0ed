#pragma once

#include "base/document/planedit.h"
#include "base/document/xmlindex.h"

#include <QString>

namespace das::test {

/// The result of editing a configuration file and then verifying the edit with
/// applyAndVerifyEdit().
struct EditVerification {
    Result<SourceText> edited; ///< The edited text, or the error if the edit was rejected.
    QString violatedInvariant; ///< Describes the violated invariant; empty if all invariants hold.
};

/// Applies the edit operation `op` to a configuration file and checks these invariants:
/// - No byte outside the edited ranges changes.
/// - The new value can be read back, and all other values are unchanged.
/// - Converting the result to bytes and reading it again yields the same text and XML structure.
/// - Applying the operation a second time changes nothing.
EditVerification applyAndVerifyEdit(DocumentKind kind, const SourceText &source, const EditOp &op);

/// Returns an XPath-like path to the element `id`. Predicates such as [@name='x'] distinguish the
/// element from its siblings.
XmlPath xmlPathToElement(const XmlIndex &index, int id);

/// Returns `path` without conditions on the children of its last element: `/a/b[c='1']` becomes
/// `/a/b`. The path then still matches after an edit has changed those children.
XmlPath withoutChildPredicates(XmlPath path);

} // namespace das::test
