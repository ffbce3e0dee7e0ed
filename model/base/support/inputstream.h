#pragma once

#include "base/support/result.h"

#include <QByteArray>

#include <functional>

namespace das {

/// A sequence of bytes that is produced while it is sent, so that it need not fit into memory.
struct InputStream {
    /// Takes the next part of the stream. Returns false if the receiver wants no more.
    using Receiver = std::function<bool(QByteArrayView bytes)>;

    qint64 size = 0; ///< The length of the stream in bytes.
    /// Passes the whole stream to the receiver, from its beginning. It fails only if the stream's
    /// source cannot be read. Several threads may call it at the same time.
    std::function<Result<>(const Receiver &receive)> send;

    static InputStream fromBytes(const QByteArray &bytes)
    {
        return {bytes.size(), [bytes](const Receiver &receive) {
                    receive(bytes);
                    return Result<>();
                }};
    }
};

} // namespace das
