#pragma once

#include <QByteArray>
#include <QtEndian>

namespace das {

/// Returns `number` in network byte order.
template <typename Number>
QByteArray bigEndianBytes(Number number)
{
    QByteArray bytes(sizeof number, '\0');
    qToBigEndian(number, bytes.data());
    return bytes;
}

} // namespace das
