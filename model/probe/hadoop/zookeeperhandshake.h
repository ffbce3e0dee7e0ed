#pragma once

#include "probe/probe.h"
#include "support/result.h"

#include <QByteArray>
#include <QString>

namespace das {

/// What the command "srvr" says.
struct ZooKeeperStatus {
    bool isServing = false;
    QString version; ///< "3.4.13"
    QString mode;    ///< "leader", "follower", "observer" or "standalone"

    bool operator==(const ZooKeeperStatus &) const = default;
};

/// The hosts of the quorum, each once; none where the events are not kept in HBase.
QStringList quorumOf(const EventStorePlan &store);

/// Asks for a new session.
QByteArray zooKeeperRequest(int timeoutMs);
/// The size of the answer that four bytes announce; an error if no ZooKeeper would send that.
Result<qsizetype> zooKeeperAnswerSize(const QByteArray &fourBytes);
/// The id of the session in an answer without its length; 0 if it has none, or is no such answer.
qint64 zooKeeperSessionId(const QByteArray &answer);
/// An error if the server does not answer that command, which it need not.
Result<ZooKeeperStatus> parseZooKeeperStatus(const QByteArray &answer);

/// Asks a server for a session, to tell a server that does not speak ZooKeeper from one that does.
/// Gives the address that the host's name stood for; the session is closed again.
ProbeResult<QString> readZooKeeperGreeting(ProbeRun &run, const QString &host, int port);
/// What the server says of itself, where it is allowed to.
Result<ZooKeeperStatus> askZooKeeperStatus(ProbeRun &run, const QString &host, int port);

} // namespace das
