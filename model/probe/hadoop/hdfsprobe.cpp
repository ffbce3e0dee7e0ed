#include "probe/blocking.h"
#include "probe/hadoop/namenode.h"
#include "probe/probecatalog.h"

#include "probe/hostaddress.h"

#include "namenode.pb.h"
#include "support/text.h"

#include <QLocale>
#include <QRegularExpression>
#include <QVersionNumber>

#include <optional>

namespace das {

namespace {

constexpr const char *kClientProtocol = "org.apache.hadoop.hdfs.protocol.ClientProtocol";
constexpr HadoopMethod kFsStats{kClientProtocol, "getFsStats"};
constexpr HadoopMethod kServerDefaults{kClientProtocol, "getServerDefaults"};
constexpr HadoopMethod kSafeMode{kClientProtocol, "setSafeMode"};
constexpr HadoopMethod kServiceStatus{"org.apache.hadoop.ha.HAServiceProtocol", "getServiceStatus"};
constexpr HadoopMethod kVersion{"org.apache.hadoop.hdfs.server.protocol.NamenodeProtocol",
                                "versionRequest"};
constexpr HadoopMethod kFileInfo{kClientProtocol, "getFileInfo"};
constexpr int kSafeModeGet = 3;
/// Where an address of HDFS names no port.
constexpr int kDefaultPort = 8020;
/// Where a NameNode has its web pages: from Hadoop 3 on, and before.
constexpr int kWebPorts[] = {9870, 50070};
/// DAS 3.0.0 keeps its indexes below it.
const QString kDataFolder = u"/_data"_s;
/// Less of the capacity than this is worth a word.
constexpr double kLittle = 0.05;

struct HdfsTarget {
    QString host;
    int port = 0;
    bool namesPort = true; ///< else it may be the name of several NameNodes
};

template <typename Message>
std::optional<Message> messageOf(const ProbeResult<HadoopReply> &reply)
{
    Message message;
    if (!reply || reply->status != HadoopStatus::Success ||
        !message.ParseFromArray(reply->body.constData(), int(reply->body.size())))
        return std::nullopt;
    return message;
}

QString sizeText(quint64 bytes)
{
    return QLocale().formattedDataSize(qint64(bytes), 1, QLocale::DataSizeIecFormat);
}

/// A web server often waits for the end of a line where we wait for its answer.
bool isWebServer(ProbeRun &run, const HdfsTarget &target)
{
    ProbeSocket socket(run, target.host, target.port);
    return socket.connectToHost() && socket.write("GET / HTTP/1.0\r\n\r\n") &&
           socket.read(5) == "HTTP/" && !socket.readUntil("IPC port", 400).endsWith("IPC port");
}

/// The first line of an error, without the stack trace.
QString errorIn(const HadoopReply &reply, const ProbeRun &run)
{
    return run.quoted(reply.message.section(u'\n', 0, 0));
}

/// Why there was no reply, where more can be said than `fault` does.
ProbeFault explained(const ProbeFault &fault, ProbeRun &run, const NameNode &nameNode,
                     const HdfsTarget &target)
{
    if (nameNode.isUnknown() && !target.namesPort)
        return {fault.summary,
                Text::tr("For an HA nameservice, enter the active NameNode as host:port. "
                         "DAS does not follow a failover")};
    if (nameNode.isSilent() && isWebServer(run, target))
        return {Text::tr("%1 is not a NameNode, but a web server")
                    .arg(hostPort(target.host, target.port)),
                Text::tr("Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port")};
    return fault;
}

/// A refusal in the first reply, after which nothing else can be asked; an empty summary if none.
ProbeFault refusalIn(const HadoopReply &reply, const ProbeRun &run, const QString &server)
{
    constexpr int kNoSuchProtocol = 3;
    if (reply.failedWith("AccessControlException"_L1) &&
        reply.message.contains("SIMPLE authentication is not enabled"_L1))
        return {Text::tr("%1 requires Kerberos").arg(server),
                Text::tr("DAS does not support it. Use a cluster whose "
                         "hadoop.security.authentication is simple")};
    if (reply.errorDetail == kNoSuchProtocol)
        return {Text::tr("%1 is a Hadoop server, but not a NameNode").arg(server),
                Text::tr("Enter the host and port of fs.defaultFS in core-site.xml")};
    if (reply.failedWith("RetriableException"_L1))
        return {Text::tr("%1 is still starting").arg(server), Text::tr("Test again in a minute")};
    if (reply.status == HadoopStatus::Fatal)
        return {Text::tr("%1 refuses the connection: %2").arg(server, errorIn(reply, run)),
                Text::tr("Check the NameNode's log")};
    if (!messageOf<wire::FsStats>(reply) && !reply.failedWith("StandbyException"_L1))
        return {Text::tr("The NameNode responds with an error: %1").arg(errorIn(reply, run)),
                Text::tr("Check the NameNode's log")};
    return {};
}

/// Hadoop tells its version to its superuser only; the run's facts say it where it is told.
void passServer(ProbeRun &run, NameNode &nameNode, const HadoopReply &first)
{
    QJsonObject facts;
    if (first.serverVersion != 0)
        facts.insert(u"ipcVersion"_s, first.serverVersion);
    const auto version = messageOf<wire::VersionReply>(nameNode.call(kVersion));
    const QString name =
        version ? run.quoted(QString::fromStdString(version->info().software_version()))
                : QString();
    if (name.isEmpty())
        return run.report(u"server"_s, ProbeStatus::Passed,
                          Text::tr("A NameNode. Only its superuser can see the version"), {},
                          facts);
    facts.insert(u"version"_s, name);
    // Hadoop 2.6.0 or later (facts: event store, hdfs).
    const bool isOld = QVersionNumber::fromString(name) < QVersionNumber(2, 6);
    run.report(u"server"_s, isOld ? ProbeStatus::Warned : ProbeStatus::Passed,
               Text::tr("A NameNode of Hadoop %1").arg(name),
               isOld ? Text::tr("DAS needs Hadoop 2.6.0 or later") : QString(), facts);
}

/// True if it is the active one.
bool checkState(ProbeRun &run, NameNode &nameNode, const HadoopReply &stats)
{
    static const QStringList names{u"initializing"_s, u"active"_s, u"standby"_s, u"observer"_s};
    const auto status = messageOf<wire::ServiceStatus>(nameNode.call(kServiceStatus));
    QString state = stats.failedWith("StandbyException"_L1) ? u"standby"_s : u"active"_s;
    // A NameNode without high availability says "initializing" or refuses to answer, and works.
    if (status && status->state() > 1 && status->state() < names.size())
        state = names.at(status->state());
    if (state == "active"_L1) {
        run.report(u"state"_s, ProbeStatus::Passed, Text::tr("It is the active NameNode"), {},
                   {{u"state"_s, state}});
        return true;
    }
    run.giveUp(u"state"_s,
               {Text::tr("The NameNode is in state %1 and does not serve files").arg(state),
                Text::tr("Enter the active NameNode in the plan")},
               Text::tr("Only the active NameNode provides this"), {{u"state"_s, state}});
    return false;
}

void checkSafeMode(ProbeRun &run, NameNode &nameNode)
{
    wire::SafeModeRequest request;
    request.set_action(kSafeModeGet);
    const ProbeResult<HadoopReply> answer =
        nameNode.call(kSafeMode, QByteArray::fromStdString(request.SerializeAsString()));
    const auto reply = messageOf<wire::SafeModeReply>(answer);
    if (!reply)
        return run.report(
            u"safe-mode"_s, ProbeStatus::Skipped,
            answer ? Text::tr("The NameNode does not provide this: %1").arg(errorIn(*answer, run))
                   : answer.error().summary);
    run.report(
        u"safe-mode"_s, reply->is_on() ? ProbeStatus::Warned : ProbeStatus::Passed,
        reply->is_on() ? Text::tr("The NameNode is in safe mode, which is read-only")
                       : Text::tr("Safe mode is off"),
        reply->is_on()
            ? Text::tr("Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait")
            : QString(),
        {{u"safeMode"_s, reply->is_on()}});
}

CheckResult spaceVerdict(const wire::FsStats &stats)
{
    if (stats.capacity() == 0)
        return {ProbeStatus::Failed, Text::tr("No DataNode has joined, so HDFS has no space"),
                Text::tr("Start the DataNodes, and check their logs")};
    if (stats.missing_blocks() > 0 || stats.corrupt_blocks() > 0)
        return {ProbeStatus::Warned,
                Text::tr("%1 blocks are missing, %2 are corrupt")
                    .arg(stats.missing_blocks())
                    .arg(stats.corrupt_blocks()),
                Text::tr("Start the missing DataNodes, then run hdfs fsck /")};
    const QString left = sizeText(stats.remaining());
    const QString all = sizeText(stats.capacity());
    if (double(stats.remaining()) < kLittle * double(stats.capacity()))
        return {ProbeStatus::Warned, Text::tr("Only %1 of %2 are free").arg(left, all),
                Text::tr("Add space to the DataNodes")};
    return {ProbeStatus::Passed, Text::tr("%1 of %2 are free").arg(left, all)};
}

void checkCapacity(ProbeRun &run, NameNode &nameNode, const wire::FsStats &stats)
{
    QJsonObject facts{{u"capacity"_s, qint64(stats.capacity())},
                      {u"used"_s, qint64(stats.used())},
                      {u"remaining"_s, qint64(stats.remaining())}};
    if (const auto reply = messageOf<wire::ServerDefaultsReply>(nameNode.call(kServerDefaults))) {
        facts.insert(u"replication"_s, qint64(reply->defaults().replication()));
        facts.insert(u"blockSize"_s, qint64(reply->defaults().block_size()));
    }
    const CheckResult space = spaceVerdict(stats);
    run.report(u"capacity"_s, space.status, space.summary, space.hint, facts);
}

/// The owner and mode of the folder that DAS writes in, or of the one in which it has to make it.
void checkWriting(ProbeRun &run, NameNode &nameNode)
{
    constexpr quint32 kOwnerWrites = 0200;
    constexpr quint32 kAnybodyWrites = 0002;
    QString path = kDataFolder;
    std::optional<wire::FileStatusReply> reply;
    for (const QString &folder : {kDataFolder, u"/"_s}) {
        wire::PathRequest request;
        request.set_path(folder.toStdString());
        path = folder;
        reply = messageOf<wire::FileStatusReply>(
            nameNode.call(kFileInfo, QByteArray::fromStdString(request.SerializeAsString())));
        if (reply && reply->has_file())
            break;
    }
    if (!reply || !reply->has_file())
        return run.report(u"writing"_s, ProbeStatus::Skipped,
                          Text::tr("The NameNode does not show the permissions"));
    const QString owner = run.quoted(QString::fromStdString(reply->file().owner()));
    const quint32 mode = reply->file().permission().mode();
    const QJsonObject facts{{u"folder"_s, path}, {u"owner"_s, owner}, {u"mode"_s, qint64(mode)}};
    const QString user = NameNode::user();
    if ((mode & kAnybodyWrites) != 0 || (owner == user && (mode & kOwnerWrites) != 0))
        return run.report(u"writing"_s, ProbeStatus::Passed,
                          Text::tr("%1 can write to %2").arg(user, path), {}, facts);
    run.report(u"writing"_s, ProbeStatus::Warned,
               Text::tr("Only %1 can write to %2, where DAS stores its indexes").arg(owner, path),
               path == kDataFolder
                   ? Text::tr("Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1").arg(owner)
                   : Text::tr("As %1, with the user who runs DAS on every node: hdfs dfs -mkdir "
                              "/_data; hdfs dfs -chown USER /_data")
                         .arg(owner),
               facts);
}

/// Only its web pages tell everybody which DataNodes a NameNode has.
QStringList dataNodesOf(ProbeRun &run, const HdfsTarget &target)
{
    constexpr qsizetype kMaxPageLength = qsizetype(4) * 1024 * 1024;
    for (const int port : kWebPorts) {
        ProbeRun part = run.part(std::chrono::milliseconds(run.remainingMs() / 3));
        ProbeSocket socket(part, target.host, port);
        if (!socket.connectToHost() ||
            !socket.write(
                "GET /jmx?qry=Hadoop:service=NameNode,name=NameNodeInfo HTTP/1.0\r\n\r\n"))
            continue;
        QByteArray page;
        while (page.size() < kMaxPageLength && socket.failure() == SocketFailure::None)
            page += socket.readSome(kMaxPageLength);
        if (const QStringList found = dataNodesIn(page); !found.isEmpty())
            return found;
    }
    return {};
}

/// Files travel between the nodes and the DataNodes, at the addresses under which those joined.
void checkDataNodes(ProbeRun &run, const HdfsTarget &target)
{
    const QStringList nodes = dataNodesOf(run, target);
    if (nodes.isEmpty())
        return run.report(u"data-nodes"_s, ProbeStatus::Skipped,
                          Text::tr("Not tested: the NameNode's web pages do not list them"));
    QStringList problems(nodes.size());
    sideBySide(nodes.size(), [&](qsizetype i) {
        const qsizetype colon = nodes.at(i).lastIndexOf(u':');
        ProbeSocket socket(run, nodes.at(i).left(colon), nodes.at(i).sliced(colon + 1).toInt());
        if (!socket.connectToHost())
            problems[i] = socket.fault(u"HDFS"_s).summary;
    });
    problems.removeAll(QString());
    const QJsonObject facts{{u"dataNodes"_s, nodes.join(", "_L1)}};
    if (problems.isEmpty())
        return run.report(u"data-nodes"_s, ProbeStatus::Passed,
                          Text::tr("Accept connections: %1").arg(nodes.join(", "_L1)), {}, facts);
    run.report(u"data-nodes"_s, ProbeStatus::Failed, problems.join(", "_L1),
               Text::tr("Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts "
                        "file and restart it"),
               facts);
}

void testNameNode(ProbeRun &run, const HdfsTarget &target)
{
    // What is left at the end is for the question whether a web server is silent there.
    ProbeRun part = run.part(run.budget() * 4 / 5);
    NameNode nameNode(part, target.host, target.port);
    const ProbeResult<HadoopReply> stats = nameNode.call(kFsStats);
    const ProbeFault fault = stats ? refusalIn(*stats, run, hostPort(target.host, target.port))
                                   : explained(stats.error(), run, nameNode, target);
    if (!stats || !fault.summary.isEmpty())
        return run.giveUp(u"server"_s, fault, Text::tr("The NameNode does not respond"));
    passServer(run, nameNode, *stats);
    if (!checkState(run, nameNode, *stats))
        return;
    checkSafeMode(run, nameNode);
    checkCapacity(run, nameNode, messageOf<wire::FsStats>(stats).value_or(wire::FsStats()));
    checkWriting(run, nameNode);
    checkDataNodes(run, target);
}

QList<ProbeTask> hdfsTasks(const ProbeInput &input)
{
    static const QRegularExpression pattern(u"\\Ahdfs://([^/:]+)(?::(\\d{1,5}))?/?\\z"_s);
    const EventStorePlan &store = input.plan.eventStore;
    const QRegularExpressionMatch match = pattern.match(store.hdfs.trimmed());
    if (store.kind != EventStoreKind::HBase || input.profile == nullptr ||
        !input.profile->traits.analyticsFileSystem || !match.hasMatch())
        return {};
    const HdfsTarget target{match.captured(1),
                            match.captured(2).isEmpty() ? kDefaultPort : match.captured(2).toInt(),
                            !match.captured(2).isEmpty()};
    return {{u"hdfs"_s,
             hostPort(target.host, target.port),
             u"eventStore/hdfs"_s,
             {{u"server"_s, Text::tr("Server")},
              {u"state"_s, Text::tr("State")},
              {u"safe-mode"_s, Text::tr("Safe mode")},
              {u"capacity"_s, Text::tr("Capacity")},
              {u"writing"_s, Text::tr("Writing")},
              {u"data-nodes"_s, Text::tr("DataNodes")}},
             hostsOfPlan(input.plan),
             {},
             [target](ProbeRun &run) { testNameNode(run, target); }}};
}

} // namespace

Probe hdfsProbe()
{
    return {u"hdfs"_s, Text::tr("HDFS"), hdfsTasks};
}

} // namespace das
