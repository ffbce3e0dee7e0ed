#pragma once

#include <QNetworkProxy>

namespace das {

/// A QTcpSocket, QSslSocket or QTcpServer that never uses a proxy. Create every socket with this
/// class; tst_layering checks that.
///
/// By default, Qt takes a proxy from variables such as http_proxy. A socket then connects to the
/// proxy in place of the server that is tested, or cannot bind a port at all.
template <typename Socket>
class Direct final : public Socket {
public:
    explicit Direct(QObject *parent = nullptr) : Socket(parent)
    {
        this->setProxy(QNetworkProxy::NoProxy);
    }
};

} // namespace das
