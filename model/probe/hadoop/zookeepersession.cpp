#include "probe/hadoop/zookeepersession.h"

#include "probe/hostaddress.h"
#include "support/text.h"

#include <zookeeper/zookeeper.h>

#include <algorithm>
#include <future>
#include <thread>

namespace das {

namespace {

constexpr int kSessionTimeoutMs = 4000;

/// The code and the parts of the answer to one question.
using Answer = std::promise<std::pair<int, QByteArrayList>>;

/// libzookeeper answers each question once, at the latest when its session is closed.
void deliver(const void *context, int code, const QByteArrayList &parts)
{
    // It hands back as const what it was given.
    const std::unique_ptr<Answer> answer(static_cast<Answer *>(const_cast<void *>(context)));
    answer->set_value({code, parts});
}

void dataArrived(int code, const char *value, int size, const Stat *, const void *context)
{
    deliver(context, code, {code == ZOK && size > 0 ? QByteArray(value, size) : QByteArray()});
}

void namesArrived(int code, const String_vector *names, const void *context)
{
    QByteArrayList parts;
    for (int i = 0; code == ZOK && names != nullptr && i < names->count; ++i)
        parts.append(names->data[i]);
    deliver(context, code, parts);
}

void stateChanged(zhandle_t *, int type, int state, const char *, void *connected)
{
    if (type == ZOO_SESSION_EVENT && state == ZOO_CONNECTED_STATE)
        static_cast<QSemaphore *>(connected)->release();
}

/// libzookeeper's log: what matters of it is in the codes that it returns.
void noLog(const char *) {}

} // namespace

ZooKeeperSession::~ZooKeeperSession()
{
    if (m_handle == nullptr)
        return;
    // To say goodbye takes libzookeeper seconds where the server hangs: it is left to itself then.
    if (m_isHanging)
        std::thread([handle = m_handle, stillTold = m_connected] {
            zookeeper_close(handle);
        }).detach();
    else
        zookeeper_close(m_handle);
}

Result<> ZooKeeperSession::open(const QString &address, int port)
{
    const QString server = hostPort(address, port);
    m_handle = zookeeper_init2(server.toUtf8().constData(), stateChanged, kSessionTimeoutMs,
                               nullptr, m_connected.get(), 0, noLog);
    if (m_handle == nullptr)
        return fail(Text::tr("%1 is not a valid ZooKeeper address").arg(server));
    m_isHanging = !m_run.waitUntil([this](int ms) { return m_connected->tryAcquire(1, ms); });
    if (m_isHanging)
        return fail(Text::tr("%1 does not open a session within %2")
                        .arg(server, secondsText(m_run.budget())));
    return {};
}

Result<std::optional<QByteArrayList>>
ZooKeeperSession::answerTo(const QString &path, const std::function<int(const void *context)> &ask)
{
    auto *answer = new Answer;
    auto future = answer->get_future();
    if (const int refused = ask(answer); refused != ZOK)
        deliver(answer, refused, {});
    if (!m_run.waitUntil([&future](int ms) {
            return future.wait_for(std::chrono::milliseconds(ms)) == std::future_status::ready;
        })) {
        m_isHanging = true;
        return fail(Text::tr("ZooKeeper did not respond for %1 within %2")
                        .arg(path, secondsText(m_run.budget())));
    }
    const auto [code, parts] = future.get();
    m_isForbidden = code == ZNOAUTH;
    if (code == ZNONODE)
        return std::nullopt;
    if (m_isForbidden)
        return fail(Text::tr("ZooKeeper denies access to %1").arg(path));
    if (code != ZOK)
        return fail(
            Text::tr("ZooKeeper cannot read %1: %2").arg(path, QString::fromUtf8(zerror(code))));
    return parts;
}

Result<std::optional<QByteArray>> ZooKeeperSession::data(const QString &path)
{
    const auto answer = answerTo(path, [&](const void *context) {
        return zoo_aget(m_handle, path.toUtf8().constData(), 0, dataArrived, context);
    });
    return answer.map(
        [](const auto &parts) { return parts ? std::optional(parts->first()) : std::nullopt; });
}

Result<std::optional<QStringList>> ZooKeeperSession::children(const QString &path)
{
    const auto answer = answerTo(path, [&](const void *context) {
        return zoo_aget_children(m_handle, path.toUtf8().constData(), 0, namesArrived, context);
    });
    if (!answer || !*answer)
        return answer.map([](const auto & /*none*/) { return std::optional<QStringList>(); });
    QStringList names;
    for (const QByteArray &name : **answer)
        names.append(QString::fromUtf8(name));
    return names;
}

} // namespace das
