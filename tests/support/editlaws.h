#pragma once

#include "document/planedit.h"
#include "document/xmlindex.h"

#include <QString>

namespace das::test {

/// The result of editing a configuration file and then verifying the edit with checkedEdit().
struct CheckedEdit {
    Result<SourceText> edited; ///< The edited text, or the error if the edit was rejected.
    QString violatedInvariant; ///< Describes the violated invariant; empty if all invariants hold.
};

/// Applies `op` and checks the invariants that hold for every edit:
/// - No byte outside the planned spans changes.
/// - The new value can be read back, and all other values are unchanged.
/// - The result decodes to the text that was written, and its XML index matches a fresh parse.
/// - Applying the edit a second time changes nothing.
CheckedEdit checkedEdit(DocumentKind kind, const SourceText &source, const EditOp &op);

/// Returns a path to the element `id`, with predicates that distinguish it from similar elements.
XmlPath xmlPathToElement(const XmlIndex &index, int id);

/// Returns `path` without conditions on the children of its last element: `/a/b[c='1']` becomes
/// `/a/b`. The path then still matches after an edit has changed those children.
XmlPath withoutChildPredicates(XmlPath path);

} // namespace das::test
