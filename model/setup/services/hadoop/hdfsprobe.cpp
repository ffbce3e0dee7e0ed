#include "setup/services/blocking.h"
#include "setup/services/hadoop/namenode.h"
#include "setup/services/probecatalog.h"

#include "base/network/http.h"
#include "setup/services/hostaddress.h"
#include "setup/services/pings.h"

#include "base/plan/hdfs.h"
#include "base/support/shellquote.h"
#include "base/support/text.h"
#include "namenode.pb.h"
#include "setup/rules/ruletools.h"
#include "setup/services/foundvalues.h"

#include <QLocale>
#include <QUrl>
#include <QVersionNumber>

#include <optional>

namespace das {

namespace {

constexpr const char *kHdfsClientProtocol = "org.apache.hadoop.hdfs.protocol.ClientProtocol";
constexpr HadoopRpcMethod kFileSystemStatisticsRpcMethod{kHdfsClientProtocol, "getFsStats"};
constexpr HadoopRpcMethod kServerDefaultsRpcMethod{kHdfsClientProtocol, "getServerDefaults"};
constexpr HadoopRpcMethod kSafeModeRpcMethod{kHdfsClientProtocol, "setSafeMode"};
constexpr HadoopRpcMethod kHighAvailabilityStatusMethod{"org.apache.hadoop.ha.HAServiceProtocol",
                                                        "getServiceStatus"};
constexpr HadoopRpcMethod kVersionRpcMethod{
    "org.apache.hadoop.hdfs.server.protocol.NamenodeProtocol", "versionRequest"};
constexpr HadoopRpcMethod kFileInfoRpcMethod{kHdfsClientProtocol, "getFileInfo"};
constexpr int kSafeModeQueryAction = 3;
/// The HDFS folder in which DAS 3.0.0 stores its indexes.
const QString kDasSearchIndexFolder = u"/_data"_s;
/// The test warns if less than this fraction of the HDFS capacity is free.
constexpr double kMinFreeSpaceRatio = 0.05;

struct NameNodeAddress {
    QString host;
    int port = 0;
    /// False if the hdfs:// URL has no port, as in "hdfs://mycluster". In that case, "mycluster"
    /// may not be a host, but the name of a high-availability group of NameNodes.
    bool hasExplicitPort = true;
};

template <typename Message>
std::optional<Message> parseReplyBody(const ProbeResult<HadoopReply> &reply)
{
    Message message;
    if (!reply || reply->status != HadoopStatus::Success ||
        !message.ParseFromArray(reply->body.constData(), int(reply->body.size())))
        return std::nullopt;
    return message;
}

QString formatByteSize(quint64 bytes)
{
    return QLocale().formattedDataSize(qint64(bytes), 1, QLocale::DataSizeIecFormat);
}

/// Sends an HTTP request and returns whether a web server responds. This detects a web port that
/// was entered instead of the NameNode's RPC port.
bool isWebServer(ProbeRun &run, const NameNodeAddress &target)
{
    ProbeSocket socket(run, target.host, target.port);
    return socket.connectToHost() && socket.write(formatHttpRequest("GET / HTTP/1.0")) &&
           socket.read(5) == "HTTP/" && !socket.readUntil("IPC port", 400).endsWith("IPC port");
}

/// Returns the first line of a reply's error message, without the stack trace.
QString firstErrorLine(const HadoopReply &reply, const ProbeRun &run)
{
    return run.redacted(reply.message.section(u'\n', 0, 0));
}

/// Returns the connection error `fault`, or a more helpful error if the HDFS URL has one of these
/// common mistakes:
/// - The URL names a high-availability group of NameNodes instead of a host.
/// - The URL has the NameNode's web port instead of its RPC port.
ProbeError withHintAboutHdfsUrl(const ProbeError &fault, ProbeRun &run, const NameNode &nameNode,
                                const NameNodeAddress &target)
{
    if (nameNode.isHostUnresolved() && !target.hasExplicitPort)
        return {fault.summary,
                Text::tr("If it is a nameservice, enter its NameNodes for failover")};
    if (nameNode.isServerSilent() && isWebServer(run, target))
        return {Text::tr("%1 is not a NameNode, but a web server")
                    .arg(formatHostAndPort(target.host, target.port)),
                Text::tr("Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port")};
    return fault;
}

/// Returns the error in `reply` if it would make all further NameNode calls fail too, such as
/// "Kerberos required". Otherwise returns an empty ProbeError.
ProbeError findFatalErrorInReply(const HadoopReply &reply, const ProbeRun &run,
                                 const QString &server)
{
    constexpr int kNoSuchProtocolError = 3;
    if (reply.failedWithException("AccessControlException"_L1) &&
        reply.message.contains("SIMPLE authentication is not enabled"_L1))
        return {Text::tr("%1 requires Kerberos").arg(server),
                Text::tr("DAS Setup does not set up or test Kerberos")};
    if (reply.rpcErrorCode == kNoSuchProtocolError)
        return {Text::tr("%1 is a Hadoop server, but not a NameNode").arg(server),
                Text::tr("Enter the host and port of fs.defaultFS in core-site.xml")};
    if (reply.failedWithException("RetriableException"_L1))
        return {Text::tr("%1 is still starting").arg(server), Text::tr("Test again in a minute"),
                ProbeError::Kind::NotServing};
    if (reply.status == HadoopStatus::Fatal)
        return {Text::tr("%1 refuses the connection: %2").arg(server, firstErrorLine(reply, run)),
                Text::tr("Check the NameNode's log")};
    if (!parseReplyBody<wire::FsStats>(reply) && !reply.failedWithException("StandbyException"_L1))
        return {Text::tr("The NameNode responds with an error: %1").arg(firstErrorLine(reply, run)),
                Text::tr("Check the NameNode's log")};
    return {};
}

/// Reports that the NameNode responds, together with its Hadoop version if available. A NameNode
/// reveals its version only to the HDFS superuser.
void reportNameNodeVersion(ProbeRun &run, NameNode &nameNode, const HadoopReply &firstReply)
{
    QVariantMap details;
    if (firstReply.serverIpcVersion != 0)
        details.insert(u"ipcVersion"_s, firstReply.serverIpcVersion);
    const auto version = parseReplyBody<wire::VersionReply>(nameNode.call(kVersionRpcMethod));
    const QString versionText =
        version ? run.redacted(QString::fromStdString(version->info().software_version()))
                : QString();
    if (versionText.isEmpty())
        return run.report(CheckId::Server, State::Passed,
                          Text::tr("A NameNode. Only its superuser can see the version"), {},
                          details);
    // The facts have the versions (facts: event store, hdfs).
    const QVersionNumber number = QVersionNumber::fromString(versionText);
    const bool isKnownToWork = number >= QVersionNumber(2, 6) && number.majorVersion() <= 3;
    run.report(CheckId::Server,
               {isKnownToWork ? State::Passed : State::Warning,
                Text::tr("A NameNode of Hadoop %1").arg(versionText),
                isKnownToWork ? QString() : Text::tr("DAS is known to work with Hadoop 2.6.0 to 3"),
                details,
                {.version = versionText}});
}

QString standbyHint()
{
    return Text::tr("Enter both NameNodes for failover, and make one of them active");
}

/// Returns the address of the first of `nameNodes` that is active, or an empty string.
QString findActiveNameNode(ProbeRun &run, const QList<NameNodeAddress> &nameNodes)
{
    for (const NameNodeAddress &address : nameNodes) {
        if (parseReplyBody<wire::FsStats>(
                NameNode(run, address.host, address.port).call(kFileSystemStatisticsRpcMethod)))
            return formatHostAndPort(address.host, address.port);
    }
    return {};
}

/// Reports a NameNode that is on standby or down, if one of `others` is active. Returns false, and
/// reports nothing, in all other cases. `reply` is the NameNode's reply to a request for
/// statistics.
bool reportSpareNameNode(ProbeRun &run, const ProbeResult<HadoopReply> &reply,
                         const QList<NameNodeAddress> &others)
{
    if (reply && !reply->failedWithException("StandbyException"_L1))
        return false;
    const QString active = findActiveNameNode(run, others);
    if (active.isEmpty())
        return false;
    if (reply)
        run.report(CheckId::Server, State::Passed,
                   Text::tr("A standby NameNode; %1 is active").arg(active));
    else
        run.report(CheckId::Server, State::Warning, reply.error().summary,
                   Text::tr("%1 works, but could not fail over to this server").arg(active));
    run.skipRemainingChecks(Text::tr("Only the active NameNode provides this"));
    return true;
}

/// Reports whether the NameNode is active, and returns true if it is. For a standby or observer
/// NameNode, skips the remaining checks and returns false.
bool checkNameNodeIsActive(ProbeRun &run, NameNode &nameNode, const HadoopReply &stats)
{
    static const QStringList highAvailabilityStateNames{u"initializing"_s, u"active"_s,
                                                        u"standby"_s, u"observer"_s};
    const auto status =
        parseReplyBody<wire::ServiceStatus>(nameNode.call(kHighAvailabilityStatusMethod));
    QString state = stats.failedWithException("StandbyException"_L1) ? u"standby"_s : u"active"_s;
    // Treat the NameNode as inactive if it reports the state "standby" (2) or "observer" (3).
    // Ignore the state "initializing" (0), which a working NameNode also reports if high
    // availability is off.
    if (status && status->state() > 1 && status->state() < highAvailabilityStateNames.size())
        state = highAvailabilityStateNames.at(status->state());
    if (state == "active"_L1) {
        run.report(CheckId::State, State::Passed, Text::tr("It is the active NameNode"), {},
                   {{u"state"_s, state}});
        return true;
    }
    run.failAndSkipRemaining(
        CheckId::State,
        {Text::tr("The NameNode is in state %1 and does not serve files").arg(state),
         standbyHint()},
        Text::tr("Only the active NameNode provides this"), {{u"state"_s, state}});
    return false;
}

ProbeResult<HadoopReply> querySafeMode(NameNode &nameNode)
{
    wire::SafeModeRequest request;
    request.set_action(kSafeModeQueryAction);
    return nameNode.call(kSafeModeRpcMethod,
                         QByteArray::fromStdString(request.SerializeAsString()));
}

void checkSafeMode(ProbeRun &run, NameNode &nameNode)
{
    const ProbeResult<HadoopReply> rpcReply = querySafeMode(nameNode);
    const auto reply = parseReplyBody<wire::SafeModeReply>(rpcReply);
    if (!reply)
        return run.report(CheckId::SafeMode, State::NotChecked,
                          rpcReply ? Text::tr("The NameNode does not provide this: %1")
                                         .arg(firstErrorLine(*rpcReply, run))
                                   : rpcReply.error().summary);
    run.report(
        CheckId::SafeMode, reply->is_on() ? State::Warning : State::Passed,
        reply->is_on() ? Text::tr("The NameNode is in safe mode, which is read-only")
                       : Text::tr("Safe mode is off"),
        reply->is_on()
            ? Text::tr("Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait")
            : QString(),
        {{u"safeMode"_s, reply->is_on()}});
}

CheckResult checkHdfsSpace(const wire::FsStats &stats)
{
    if (stats.capacity() == 0)
        return {State::Error, Text::tr("No DataNode has joined, so HDFS has no space"),
                Text::tr("Start the DataNodes, and check their logs")};
    if (stats.missing_blocks() > 0 || stats.corrupt_blocks() > 0)
        return {State::Warning,
                Text::tr("%1 blocks are missing, %2 are corrupt")
                    .arg(stats.missing_blocks())
                    .arg(stats.corrupt_blocks()),
                Text::tr("Start the missing DataNodes, then run hdfs fsck /")};
    const QString freeSpaceText = formatByteSize(stats.remaining());
    const QString capacityText = formatByteSize(stats.capacity());
    if (double(stats.remaining()) < kMinFreeSpaceRatio * double(stats.capacity()))
        return {State::Warning, Text::tr("Only %1 of %2 are free").arg(freeSpaceText, capacityText),
                Text::tr("Add space to the DataNodes")};
    return {State::Passed, Text::tr("%1 of %2 are free").arg(freeSpaceText, capacityText)};
}

void checkStorageCapacity(ProbeRun &run, NameNode &nameNode, const wire::FsStats &stats)
{
    QVariantMap details{{u"capacity"_s, qint64(stats.capacity())},
                        {u"used"_s, qint64(stats.used())},
                        {u"remaining"_s, qint64(stats.remaining())}};
    if (const auto reply =
            parseReplyBody<wire::ServerDefaultsReply>(nameNode.call(kServerDefaultsRpcMethod))) {
        details.insert(u"replication"_s, qint64(reply->defaults().replication()));
        details.insert(u"blockSize"_s, qint64(reply->defaults().block_size()));
    }
    const CheckResult freeSpaceResult = checkHdfsSpace(stats);
    run.report(CheckId::Capacity, freeSpaceResult.status, freeSpaceResult.summary,
               freeSpaceResult.hint, details);
}

struct HdfsFolder {
    QString path;
    QString owner;
    quint32 mode = 0;
};

std::optional<HdfsFolder> readHdfsFolder(const ProbeRun &run, NameNode &nameNode,
                                         const QString &path)
{
    wire::PathRequest request;
    request.set_path(path.toStdString());
    const auto reply = parseReplyBody<wire::FileStatusReply>(
        nameNode.call(kFileInfoRpcMethod, QByteArray::fromStdString(request.SerializeAsString())));
    if (!reply || !reply->has_file())
        return std::nullopt;
    return HdfsFolder{.path = path,
                      .owner = run.redacted(QString::fromStdString(reply->file().owner())),
                      .mode = reply->file().permission().mode()};
}

/// Checks that `user`, who runs the servers, may write to /_data, where DAS 3.0.0 stores its search
/// indexes, or else may create that folder. If the plan names no user, the owner of /_data is found
/// as that user, unless it is the superuser, who owns the root folder.
void checkWritePermission(ProbeRun &run, NameNode &nameNode, const QString &user)
{
    constexpr quint32 kOwnerWriteBit = 0200;
    constexpr quint32 kOthersWriteBit = 0002;
    const std::optional<HdfsFolder> root = readHdfsFolder(run, nameNode, u"/"_s);
    const std::optional<HdfsFolder> index = readHdfsFolder(run, nameNode, kDasSearchIndexFolder);
    const std::optional<HdfsFolder> &folder = index ? index : root;
    if (!folder)
        return run.report(CheckId::Writing, State::NotChecked,
                          Text::tr("The NameNode does not show the permissions"));
    const auto &[path, owner, mode] = *folder;
    const QVariantMap details{{u"folder"_s, path}, {u"owner"_s, owner}, {u"mode"_s, qint64(mode)}};
    const bool mayOwnerWrite = (mode & kOwnerWriteBit) != 0;
    if ((mode & kOthersWriteBit) != 0)
        return run.report(CheckId::Writing, State::Passed,
                          Text::tr("Every user can write to %1").arg(path), {}, details);
    if (owner == user && mayOwnerWrite)
        return run.report(CheckId::Writing, State::Passed,
                          Text::tr("%1 can write to %2").arg(user, path), {}, details);
    const QString summary =
        Text::tr("Only %1 can write to %2, where DAS stores its indexes").arg(owner, path);
    if (user.isEmpty() && mayOwnerWrite && root && owner != root->owner)
        return run.report(
            CheckId::Writing,
            {State::Passed, summary, {}, details, {.foundValues = {{u"ssh/owner"_s, owner}}}});
    run.report(
        CheckId::Writing, State::Warning, summary,
        Text::tr("As the superuser of HDFS, give the folder to the user who runs the servers: %1")
            .arg(u"hdfs dfs -mkdir -p /_data && hdfs dfs -chown %1 /_data"_s.arg(
                user.isEmpty() ? u"wso2"_s : shellQuoted(user))),
        details);
}

/// Returns the addresses of the DataNodes that report to the NameNode, or an empty list if its web
/// server does not list them.
QStringList addressesOfLiveDataNodes(ProbeRun &run, const NameNodeAddress &target)
{
    QStringList addresses;
    for (const int port : kNameNodeWebPorts) {
        ProbeRun shortTimeoutRun =
            run.withSeparateTimeout(std::chrono::milliseconds(run.remainingMs() / 3));
        for (const DataNode &node : fetchDataNodes(shortTimeoutRun, target.host, port)) {
            if (!node.isSilent)
                addresses.append(node.host + u':' + QString::number(node.port));
        }
        if (!addresses.isEmpty())
            break;
    }
    return addresses;
}

/// Checks that each DataNode accepts connections at its registered address, because the nodes
/// exchange file data directly with the DataNodes.
void checkDataNodesReachable(ProbeRun &run, const NameNodeAddress &target,
                             const QStringList &plannedDataNodes)
{
    const QStringList dataNodeAddresses = addressesOfLiveDataNodes(run, target);
    if (dataNodeAddresses.isEmpty())
        return run.report(CheckId::DataNodes, State::NotChecked,
                          Text::tr("Not tested: the NameNode's web pages do not list them"));
    QStringList failureSummaries(dataNodeAddresses.size());
    runInParallel(dataNodeAddresses.size(), [&](qsizetype i) {
        const HostAndPort dataNode = readHost(dataNodeAddresses.at(i));
        ProbeSocket socket(run, dataNode.name, dataNode.port);
        if (run.task().areNodesElsewhere && isLoopback(dataNode.name))
            failureSummaries[i] =
                Text::tr("%1 is a different host on each node").arg(dataNode.name);
        else if (!socket.connectToHost())
            failureSummaries[i] = socket.fault(u"HDFS"_s).summary;
    });
    failureSummaries.removeAll(QString());
    const QVariantMap details{{u"dataNodes"_s, dataNodeAddresses.join(", "_L1)}};
    if (failureSummaries.isEmpty())
        return run.report(
            CheckId::DataNodes,
            withFoundServers(
                {.summary = Text::tr("Accept connections: %1").arg(dataNodeAddresses.join(", "_L1)),
                 .details = details},
                u"eventStore/dataNodes"_s, dataNodeAddresses, plannedDataNodes));
    run.report(CheckId::DataNodes, State::Error, failureSummaries.join(", "_L1),
               Text::tr("Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts "
                        "file and restart it"),
               details);
}

void testNameNode(ProbeRun &run, const NameNodeAddress &target,
                  const QList<NameNodeAddress> &others, const ClusterPlan &plan)
{
    // Give the NameNode calls 80% of the test's time limit. If they time out, the remaining time is
    // used to check whether the user entered the NameNode's web port instead of its RPC port.
    ProbeRun shortTimeoutRun = run.withSeparateTimeout(run.budget() * 4 / 5);
    NameNode nameNode(shortTimeoutRun, target.host, target.port, plan.ssh.owner);
    const ProbeResult<HadoopReply> stats = nameNode.call(kFileSystemStatisticsRpcMethod);
    if (reportSpareNameNode(run, stats, others))
        return;
    const ProbeError fault =
        stats ? findFatalErrorInReply(*stats, run, formatHostAndPort(target.host, target.port))
              : withHintAboutHdfsUrl(stats.error(), run, nameNode, target);
    if (!stats || !fault.summary.isEmpty())
        return run.failAndSkipRemaining(CheckId::Server, fault,
                                        Text::tr("The NameNode does not respond"));
    reportNameNodeVersion(run, nameNode, *stats);
    if (!checkNameNodeIsActive(run, nameNode, *stats))
        return;
    checkSafeMode(run, nameNode);
    checkStorageCapacity(run, nameNode,
                         parseReplyBody<wire::FsStats>(stats).value_or(wire::FsStats()));
    checkWritePermission(run, nameNode, plan.ssh.owner);
    checkDataNodesReachable(run, target, plan.eventStore.dataNodes);
}

} // namespace

QList<ProbeTask> hdfsTestTasks(const ProbeInput &input)
{
    const EventStorePlan &store = input.plan.eventStore;
    if (store.kind != EventStoreKind::HBase || input.profile == nullptr ||
        !input.profile->traits.hasAnalyticsFileSystem)
        return {};
    QList<NameNodeAddress> nameNodes;
    for (const QUrl &url : nameNodeUrls(store)) {
        if (url.isValid() && url.scheme() == "hdfs"_L1 && !url.host().isEmpty() &&
            url.path().size() <= 1)
            nameNodes.append({url.host(), url.port(kDefaultNameNodePort), url.port() >= 0});
    }
    QList<ProbeTask> tasks;
    for (qsizetype i = 0; i < nameNodes.size(); ++i) {
        QList<NameNodeAddress> others = nameNodes;
        const NameNodeAddress target = others.takeAt(i);
        tasks.append({ServiceId::Hdfs,
                      formatHostAndPort(target.host, target.port),
                      store.nameNodes.isEmpty() ? u"eventStore/hdfs"_s : u"eventStore/nameNodes"_s,
                      {CheckId::Server, CheckId::State, CheckId::SafeMode, CheckId::Capacity,
                       CheckId::Writing, CheckId::DataNodes},
                      plannedHostAddresses(input.plan),
                      {},
                      [target, others, plan = input.plan](ProbeRun &run) {
                          testNameNode(run, target, others, plan);
                      }});
    }
    return tasks;
}

ProbeError pingNameNode(ProbeRun &run, const QString &host, int port)
{
    NameNode nameNode(run, host, port);
    const ProbeResult<HadoopReply> reply = nameNode.call(kFileSystemStatisticsRpcMethod);
    if (!reply)
        return reply.error();
    if (ProbeError error = findFatalErrorInReply(*reply, run, formatHostAndPort(host, port));
        !error.summary.isEmpty())
        return error;
    const auto statistics = parseReplyBody<wire::FsStats>(reply);
    if (!statistics)
        return {Text::tr("The NameNode is in state %1 and does not serve files").arg("standby"_L1),
                standbyHint(), ProbeError::Kind::Standby};
    if (const CheckResult space = checkHdfsSpace(*statistics); space.status == State::Error)
        return {space.summary, space.hint, ProbeError::Kind::NotServing};
    if (const auto safeMode = parseReplyBody<wire::SafeModeReply>(querySafeMode(nameNode));
        safeMode && safeMode->is_on())
        return {Text::tr("The NameNode is in safe mode, which is read-only"),
                Text::tr("After a start, wait until the DataNodes have reported. If safe mode was "
                         "entered by hand, run: hdfs dfsadmin -safemode leave"),
                ProbeError::Kind::NotServing};
    return {};
}

} // namespace das
