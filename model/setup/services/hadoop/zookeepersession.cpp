#include "setup/services/hadoop/zookeepersession.h"

#include "base/support/text.h"
#include "setup/services/hostaddress.h"
#include "setup/services/logging.h"

#include <zookeeper/zookeeper.h>

#include <future>
#include <thread>

namespace das {

/// The response of ZooKeeper to one request.
struct ZooKeeperResponse {
    int code = ZOK;            ///< ZOK, or an error code of libzookeeper.
    QByteArray data = {};      ///< The content of the znode, if it was requested.
    QStringList children = {}; ///< The names of the znode's children, if they were requested.
};

namespace {

constexpr int kSessionTimeoutMs = 4000;

using ResponsePromise = std::promise<ZooKeeperResponse>;

/// Hands a ZooKeeper response to the thread that is waiting for it. `context` points to the
/// request's std::promise, which this function fulfills and then deletes. libzookeeper answers each
/// request exactly once, so the promise is never used again.
void fulfillResponsePromise(const void *context, const ZooKeeperResponse &response)
{
    const std::unique_ptr<ResponsePromise> promise(
        static_cast<ResponsePromise *>(const_cast<void *>(context)));
    promise->set_value(response);
}

void onDataReceived(int code, const char *znodeData, int size, const Stat *, const void *context)
{
    const bool hasData = code == ZOK && size > 0;
    fulfillResponsePromise(
        context, {.code = code, .data = hasData ? QByteArray(znodeData, size) : QByteArray()});
}

void onChildrenReceived(int code, const String_vector *names, const void *context)
{
    QStringList children;
    for (int i = 0; code == ZOK && names != nullptr && i < names->count; ++i)
        children.append(QString::fromUtf8(names->data[i]));
    fulfillResponsePromise(context, {.code = code, .children = children});
}

void onSessionStateChanged(zhandle_t *, int type, int state, const char *, void *connectedSemaphore)
{
    if (type == ZOO_SESSION_EVENT && state == ZOO_CONNECTED_STATE)
        static_cast<QSemaphore *>(connectedSemaphore)->release();
}

/// A log callback that discards libzookeeper's messages. Errors are detected by return codes
/// instead.
void discardLogMessage(const char *) {}

} // namespace

ZooKeeperSession::~ZooKeeperSession()
{
    if (m_handle == nullptr)
        return;
    // If the server hangs, the session is closed in a detached thread, because zookeeper_close()
    // would block for seconds.
    if (m_isServerUnresponsive)
        std::thread([handle = m_handle, keepAlive = m_connectedSemaphore] {
            zookeeper_close(handle);
        }).detach();
    else
        zookeeper_close(m_handle);
}

Result<> ZooKeeperSession::open(const QString &address, int port)
{
    const QString server = formatHostAndPort(address, port);
    const int tunnelPort = m_run.task().tunnelPort;
    const QString endpoint =
        tunnelPort == 0 ? server : formatHostAndPort(u"127.0.0.1"_s, tunnelPort);
    const LoggedTask task(lcServices(), u"open a session of ZooKeeper at "_s + server);
    m_handle =
        zookeeper_init2(endpoint.toUtf8().constData(), onSessionStateChanged, kSessionTimeoutMs,
                        nullptr, m_connectedSemaphore.get(), 0, discardLogMessage);
    if (m_handle == nullptr)
        return fail(Text::tr("%1 is not a valid ZooKeeper address").arg(server));
    m_isServerUnresponsive = !m_run.waitUntil(
        [this](int timeoutMs) { return m_connectedSemaphore->tryAcquire(1, timeoutMs); });
    task.logResult(m_isServerUnresponsive ? u"no response"_s : u"opened"_s);
    if (m_isServerUnresponsive)
        return fail(Text::tr("%1 does not open a session within %2")
                        .arg(server, formatSeconds(m_run.budget())));
    return {};
}

Result<std::optional<ZooKeeperResponse>>
ZooKeeperSession::awaitResponse(const QString &path,
                                const std::function<int(const void *context)> &sendRequest)
{
    auto *promise = new ResponsePromise;
    auto future = promise->get_future();
    if (const int sendErrorCode = sendRequest(promise); sendErrorCode != ZOK)
        fulfillResponsePromise(promise, {.code = sendErrorCode});
    if (!m_run.waitUntil([&future](int timeoutMs) {
            return future.wait_for(std::chrono::milliseconds(timeoutMs)) ==
                   std::future_status::ready;
        })) {
        m_isServerUnresponsive = true;
        return fail(Text::tr("ZooKeeper did not respond for %1 within %2")
                        .arg(path, formatSeconds(m_run.budget())));
    }
    const ZooKeeperResponse response = future.get();
    m_wasAccessDenied = response.code == ZNOAUTH;
    if (response.code == ZNONODE)
        return std::nullopt;
    if (m_wasAccessDenied)
        return fail(Text::tr("ZooKeeper denies access to %1").arg(path));
    if (response.code != ZOK)
        return fail(Text::tr("ZooKeeper cannot read %1: %2")
                        .arg(path, QString::fromUtf8(zerror(response.code))));
    return response;
}

Result<std::optional<QByteArray>> ZooKeeperSession::data(const QString &path)
{
    const auto response = awaitResponse(path, [&](const void *context) {
        return zoo_aget(m_handle, path.toUtf8().constData(), 0, onDataReceived, context);
    });
    return response.transform(
        [](const auto &znode) { return znode ? std::optional(znode->data) : std::nullopt; });
}

Result<std::optional<QStringList>> ZooKeeperSession::children(const QString &path)
{
    const auto response = awaitResponse(path, [&](const void *context) {
        return zoo_aget_children(m_handle, path.toUtf8().constData(), 0, onChildrenReceived,
                                 context);
    });
    return response.transform(
        [](const auto &znode) { return znode ? std::optional(znode->children) : std::nullopt; });
}

} // namespace das
