#pragma once

#include "home/homefiles.h"
#include "profile/homenames.h"

#include <QMap>

namespace das {

/// What stands in a home where a profile writes or reads, by the ids of those places. Where nothing
/// stands, `text` is what the product takes then.
using HomeValues = QMap<QString, HomeValue>;

/// Follows the edits backwards. Passwords are not read. `known`: what was read with other names, of
/// which only the places that go by a name are looked for again.
HomeValues readBack(const HomeFiles &files, const ProductProfile &profile, const HomeNames &names,
                    HomeValues known = {});

} // namespace das
