#include "base/plan/zookeeper.h"
#include "setup/services/probecatalog.h"

#include "base/support/text.h"
#include "setup/services/hadoop/zookeeperhandshake.h"
#include "setup/services/hadoop/zookeepersession.h"

#include <QSet>

namespace das {

namespace {

struct ZooKeeperQuorumMember {
    QString host;
    int port = 0;
    /// The number of distinct servers in the ZooKeeper quorum.
    qsizetype quorumSize = 1;
};

/// Returns a sentence that states how many servers the ZooKeeper quorum needs.
QString describeRequiredMajority(const ZooKeeperQuorumMember &member)
{
    if (member.quorumSize < 2)
        return Text::tr("It is the only server of the quorum");
    return Text::tr("The quorum needs %1 of its %2 servers")
        .arg(member.quorumSize / 2 + 1)
        .arg(member.quorumSize);
}

bool checkSessionOpens(ProbeRun &run, const ZooKeeperQuorumMember &member, const QString &address)
{
    ZooKeeperSession session(run);
    const Result<> openResult = session.open(address, member.port);
    const Result<std::optional<QStringList>> rootChildren =
        openResult ? session.children(u"/"_s) : std::unexpected(openResult.error());
    if (!rootChildren) {
        run.failAndSkipRemaining(
            CheckId::Session,
            {rootChildren.error().message, Text::tr("Check the log of that server")},
            Text::tr("No session"));
        return false;
    }
    run.report(CheckId::Session, State::Passed, Text::tr("Opens a session"));
    return true;
}

void checkZooKeeperServerMode(ProbeRun &run, const ZooKeeperQuorumMember &member)
{
    const Result<ZooKeeperStatus> status = queryZooKeeperStatus(run, member.host, member.port);
    if (!status || !status->isServingRequests)
        return run.report(CheckId::Role, State::NotChecked,
                          Text::tr("It does not respond to the command srvr"));
    const QVariantMap details{{u"mode"_s, status->mode}};
    const ProbeFacts facts{.version = status->version};
    if (member.quorumSize > 1 && status->mode == "standalone"_L1)
        return run.report(
            CheckId::Role,
            {State::Error,
             Text::tr("It runs standalone, without the %1 other servers")
                 .arg(member.quorumSize - 1),
             Text::tr("Add a server line for every server to each zoo.cfg, or enter only this "
                      "server in the plan"),
             details, facts});
    run.report(CheckId::Role, {State::Passed,
                               Text::tr("ZooKeeper %1, %2").arg(status->version, status->mode),
                               {},
                               details,
                               facts});
}

void testQuorumMember(ProbeRun &run, const ZooKeeperQuorumMember &member)
{
    const ProbeResult<QString> address = performZooKeeperHandshake(run, member.host, member.port);
    if (!address) {
        ProbeError fault = address.error();
        if (!fault.hint.isEmpty())
            fault.hint.prepend(describeRequiredMajority(member) + u". "_s);
        return run.failAndSkipRemaining(CheckId::Server, fault,
                                        Text::tr("The server does not respond"));
    }
    run.report(CheckId::Server, State::Passed, Text::tr("A ZooKeeper server"), {},
               {{u"address"_s, *address}});
    if (checkSessionOpens(run, member, *address))
        checkZooKeeperServerMode(run, member);
}

/// Returns the number of different ZooKeeper servers in `quorum`. Two names count as one host if
/// `addressByHostName` maps them to the same IP address.
qsizetype countDistinctServers(const QList<HostAndPort> &quorum,
                               const HostAddresses &addressByHostName)
{
    QSet<std::pair<QString, int>> addresses;
    for (const auto &[name, port] : quorum)
        addresses.insert({addressByHostName.value(name, name), port});
    return addresses.size();
}

} // namespace

QList<ProbeTask> zooKeeperTestTasks(const ProbeInput &input)
{
    const QList<HostAndPort> quorum = zooKeeperServers(input.plan.eventStore);
    const HostAddresses addressByHostName = plannedHostAddresses(input.plan);
    const qsizetype quorumSize = countDistinctServers(quorum, addressByHostName);
    QList<ProbeTask> tasks;
    for (const HostAndPort &server : quorum) {
        const ZooKeeperQuorumMember member{server.name, server.port, quorumSize};
        tasks.append({ServiceId::ZooKeeper,
                      server.text(),
                      u"eventStore/zookeeperQuorum"_s,
                      {CheckId::Server, CheckId::Session, CheckId::Role},
                      addressByHostName,
                      {},
                      [member](ProbeRun &run) { testQuorumMember(run, member); }});
    }
    return tasks;
}

} // namespace das
