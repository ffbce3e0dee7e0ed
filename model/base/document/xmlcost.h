#pragma once

#include "base/document/sourcetext.h"
#include "base/support/result.h"

namespace das {

/// Rejects XML that exceeds the supported limits. Call this before QXmlStreamReader parses a file.
///
/// Fails if the document has an internal DTD subset or a tag with more than 1000 attributes. It
/// does not check that the XML is well-formed; the parser does that afterwards.
Result<> checkXmlLimits(const SourceText &source);

} // namespace das
