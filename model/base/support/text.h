#pragma once

#include "base/support/literals.h"

#include <QCoreApplication>

namespace das {

/// Provides Text::tr(), which translates user-visible texts outside QObject classes.
struct Text {
    Q_DECLARE_TR_FUNCTIONS(das)
};

} // namespace das
