#pragma once

#include "document/xmlfragment.h"

namespace das {

/// Returns the edits that merge the attributes, texts and children of `desiredElement` into
/// `element`.
///
/// Comments, attributes and elements that `desiredElement` lacks are kept. The element is replaced
/// if the names differ, or if one contains text and the other contains elements. Fails if a value
/// cannot be written to the file.
Result<QList<TextEdit>> reconcileElement(const XmlFile &file, int element,
                                         const FragmentElement &desiredElement);

/// Returns the edits that merge the XML fragments in `childFragments` into the children of
/// `parent`, by position. Surplus children are removed and missing ones are appended. Fails if a
/// fragment is malformed or cannot be written to the file.
Result<QList<TextEdit>> reconcileChildren(const XmlFile &file, int parent,
                                          const QStringList &childFragments);

} // namespace das
