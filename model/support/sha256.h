#pragma once

#include <QByteArray>
#include <QString>

namespace das {

/// As sha256sum prints it.
QString sha256Of(const QByteArray &bytes);

} // namespace das
