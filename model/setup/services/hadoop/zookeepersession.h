#pragma once

#include "base/support/result.h"
#include "setup/services/probe.h"

#include <QByteArray>
#include <QSemaphore>
#include <QStringList>

#include <memory>
#include <optional>

struct _zhandle; // NOLINT(bugprone-reserved-identifier): libzookeeper's name

namespace das {

struct ZooKeeperResponse;

/// A libzookeeper session with one server. All calls give up when the connection test times out.
class ZooKeeperSession {
public:
    explicit ZooKeeperSession(ProbeRun &run) : m_run(run) {}
    ~ZooKeeperSession();
    Q_DISABLE_COPY_MOVE(ZooKeeperSession)

    /// Opens a session with a single server. Fails if the address is invalid or the time budget
    /// expires.
    Result<> open(const QString &address, int port);
    /// Returns the data of a znode, or std::nullopt if the znode does not exist. Fails on a
    /// timeout, denied access or another ZooKeeper error.
    Result<std::optional<QByteArray>> data(const QString &path);
    /// Returns the names of a znode's children, or std::nullopt if the znode does not exist. Fails
    /// on a timeout, denied access or another ZooKeeper error.
    Result<std::optional<QStringList>> children(const QString &path);
    /// Returns whether ZooKeeper denied access in the last request.
    bool wasAccessDenied() const { return m_wasAccessDenied; }

private:
    /// Sends a request and waits for ZooKeeper's response. Returns std::nullopt if the znode does
    /// not exist. Fails on a timeout or any other error.
    Result<std::optional<ZooKeeperResponse>>
    awaitResponse(const QString &path, const std::function<int(const void *context)> &sendRequest);

    ProbeRun &m_run;
    std::shared_ptr<QSemaphore> m_connectedSemaphore = std::make_shared<QSemaphore>();
    _zhandle *m_handle = nullptr;
    /// True after the server failed to respond within the time budget.
    bool m_isServerUnresponsive = false;
    bool m_wasAccessDenied = false;
};

} // namespace das
