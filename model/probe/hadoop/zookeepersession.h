#pragma once

#include "probe/probe.h"
#include "support/result.h"

#include <QByteArray>
#include <QSemaphore>
#include <QStringList>

#include <memory>
#include <optional>

struct _zhandle; // NOLINT(bugprone-reserved-identifier): libzookeeper's name

namespace das {

struct ZooKeeperAnswer;

/// A session with one ZooKeeper server, on libzookeeper; keeps to the budget of its run.
class ZooKeeperSession {
public:
    explicit ZooKeeperSession(ProbeRun &run) : m_run(run) {}
    ~ZooKeeperSession();
    Q_DISABLE_COPY_MOVE(ZooKeeperSession)

    /// Opens it with that server alone.
    Result<> open(const QString &address, int port);
    /// What a znode holds; nothing if there is no such znode.
    Result<std::optional<QByteArray>> data(const QString &path);
    /// The names of a znode's children; nothing if there is no such znode.
    Result<std::optional<QStringList>> children(const QString &path);
    /// Whether the last question was about a znode that is closed to us.
    bool isForbidden() const { return m_isForbidden; }

private:
    /// Waits for the answer to what `ask` starts with the context that it is given.
    Result<std::optional<ZooKeeperAnswer>>
    answerTo(const QString &path, const std::function<int(const void *context)> &ask);

    ProbeRun &m_run;
    std::shared_ptr<QSemaphore> m_connected = std::make_shared<QSemaphore>();
    _zhandle *m_handle = nullptr;
    bool m_isHanging = false; ///< a wait was given up
    bool m_isForbidden = false;
};

} // namespace das
