#pragma once

#include "base/document/xmlfragment.h"

namespace das {

/// Returns the edits that merge `desiredElement` into the existing XML element `element`.
///
/// Additional comments, attributes and children of the existing element are kept. The existing
/// element is replaced completely if the tags differ, or if one element has text and the other has
/// children. Fails if a value cannot be written to the file.
Result<QList<TextEdit>> reconcileElement(const XmlFile &file, int element,
                                         const FragmentElement &desiredElement);

/// Returns the edits that merge the first XML fragment into the first child of `parent`, the second
/// into the second, and so on. Extra children are removed and extra fragments are appended. Fails
/// if a fragment is malformed or cannot be written to the file.
Result<QList<TextEdit>> reconcileChildren(const XmlFile &file, int parent,
                                          const QStringList &childFragments);

} // namespace das
