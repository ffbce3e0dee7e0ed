#pragma once

#include "base/profile/productprofile.h"
#include "base/support/result.h"

#include <QByteArray>

#include <functional>

namespace das {

/// Returns the contents of parts/NAME.xml, a file that profiles include with <use part="NAME"/>.
/// Fails if the file cannot be read.
using IncludedFileReader = std::function<Result<QByteArray>(const QString &name)>;

/// Parses the XML of a product profile, and loads the files that it includes through
/// `readIncludedFile`.
///
/// Fails on malformed XML, an unknown element or attribute, a missing attribute, a duplicate ID, or
/// an unknown placeholder or flag. The error contains the file and the line number.
Result<ProductProfile> readProfile(const QByteArray &bytes, const QString &file,
                                   const IncludedFileReader &readIncludedFile);

} // namespace das
