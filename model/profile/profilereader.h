#pragma once

#include "profile/productprofile.h"
#include "support/result.h"

#include <QByteArray>

#include <functional>

namespace das {

/// Returns the contents of the shared profile part `name`, such as "clustering". Fails if the part
/// cannot be read.
using PartReader = std::function<Result<QByteArray>(const QString &name)>;

/// Parses the XML of a profile, and loads the parts that it includes through `readPart`.
///
/// Fails on malformed XML, an unknown element or attribute, a missing attribute, a duplicate ID, or
/// an unknown placeholder or flag. The error contains the file and the line number.
Result<ProductProfile> readProfile(const QByteArray &bytes, const QString &file,
                                   const PartReader &readPart);

} // namespace das
