#include "export/nodescripts.h"

#include "change/peerfiles.h"
#include "export/connections.h"
#include "export/nodefiles.h"
#include "plan/sparklinks.h"
#include "profile/startline.h"
#include "support/fileio.h"
#include "support/sha256.h"
#include "support/shellquote.h"

#include <QRegularExpression>

#include <algorithm>

// Q_INIT_RESOURCE declares a function of the global namespace.
static void initScriptResources()
{
    Q_INIT_RESOURCE(scripts);
}

namespace das {

namespace {

QString resourceText(const QString &name)
{
    initScriptResources();
    return QString::fromUtf8(readFile(u":/das/scripts/"_s + name).value_or(QByteArray()));
}

QString commonText()
{
    return resourceText(u"owner.sh"_s) + u'\n' + resourceText(u"common.sh"_s) + u'\n' +
           resourceText(u"links.sh"_s);
}

QString assignment(QLatin1StringView variable, const QString &value)
{
    return variable + u'=' + shellQuoted(value) + u'\n';
}

const QString kScriptStart = u"#!/bin/sh\nset -u\nLC_ALL=C\nexport LC_ALL\n"_s;

/// The head that the scripts of a node share.
QString scriptHead(const NodePlan &node)
{
    return kScriptStart + assignment("node"_L1, node.id) + assignment("plan_home"_L1, node.home);
}

/// What the home holds.
QString packHead(const ProductProfile &profile)
{
    return assignment("version_line"_L1, profile.versionLine) +
           assignment("analytics_folder"_L1, profile.analyticsFolder());
}

/// A shell function that hands each of these lines of arguments to a command.
QString callTable(QLatin1StringView name, QLatin1StringView arguments, const QStringList &lines)
{
    QString table = u"\n# %1 COMMAND: runs COMMAND %2 for each.\n# shellcheck disable=SC2016 # a "
                    "text may hold a $\n%1() {\n    :\n"_s.arg(name, arguments);
    for (const QString &line : lines)
        table += u"    \"$1\" "_s + line + u'\n';
    return table + u"}\n"_s;
}

/// Returns the shell function that lists the symbolic links of the node, as links.sh describes
/// them.
QString linkTable(const ClusterPlan &plan, const NodePlan &node)
{
    QStringList lines;
    // Only analyzers use the link (facts: spark, settings).
    if (node.roles.testFlag(Role::Analyzer) && !plan.spark.symbolicLink.isEmpty())
        lines.append(shellQuoted(plan.spark.symbolicLink) + u" server || return 1"_s);
    for (const QString &home : requiredSparkLinkPaths(plan, node))
        lines.append(shellQuoted(home) + u" home || return 1"_s);
    return callTable("each_link"_L1, "LINK KIND"_L1, lines);
}

QStringList argumentsOf(const QList<Connection> &connections, bool areCertain)
{
    QStringList lines;
    for (const Connection &to : connections) {
        const bool isNamed = !to.host.isEmpty() && !to.host.contains(u' ');
        if (to.isCertain == areCertain && isNamed && !to.port.isEmpty())
            lines.append(shellQuoted(to.host) + u' ' + shellQuoted(to.port) + u' ' +
                         shellQuoted(to.why));
    }
    return lines;
}

/// "HOST PORT" of some that are there before this node starts for the first time; none for the one
/// that starts first.
QStringList membersBefore(const ClusterPlan &plan, const NodePlan &node)
{
    constexpr qsizetype kMaxCount = 3;
    QStringList members;
    for (const QList<NodePlan> &group : startOrder(plan)) {
        for (const NodePlan &other : group) {
            if (members.isEmpty() && other.id == node.id)
                return {};
            if (other.id != node.id && members.size() < kMaxCount)
                members.append(u"%1 %2"_s.arg(other.ip, QString::number(other.port)));
        }
    }
    return members;
}

/// The shell function that hands every file of the bundle to a command.
QString fileTable(const QList<FileChange> &files, FileSums &sums)
{
    QString table = u"\n# each_file COMMAND: runs COMMAND MODE SHA256-BEFORE SHA256-AFTER PATH for "
                    "each file.\n# shellcheck disable=SC2016 # a path may hold a $\n"
                    "each_file() {\n"_s;
    for (const FileChange &file : files) {
        table += u"    \"$1\" %1 %2 %3 "_s.arg(file.mode, 4, 8, QChar(u'0'))
                     .arg(file.isNew ? u"-"_s : sums.before(file), sums.after(file)) +
                 shellQuoted(file.path) + u" || return 1\n"_s;
    }
    return table + u"    return 0\n}\n"_s;
}

/// "PATH LINES SHA256" of each file whose passwords change: its sum with those of these lines left
/// out, as apply.sh does that.
QStringList sumsWithoutPasswords(const QList<FileChange> &files)
{
    static const QRegularExpression password(u"\\A([ \\t]*<[A-Za-z]*assword>)[^<]*<"_s);
    QStringList rows;
    for (const FileChange &file : files) {
        if (std::ranges::none_of(file.changes, &Change::secret))
            continue;
        QStringList lines = QString::fromLatin1(file.after).split(u'\n');
        QStringList numbers;
        for (const Change &change : file.changes) {
            if (!change.secret || change.line < 1 || change.line > lines.size())
                continue;
            lines[change.line - 1].replace(password, u"\\1<"_s);
            numbers.append(QString::number(change.line));
        }
        rows.append(u"%1 '%2' %3"_s.arg(shellQuoted(file.path), numbers.join(u' '),
                                        sha256Of(lines.join(u'\n').toLatin1())));
    }
    return rows;
}

/// What this program reads or edits in a home, as patterns of the shell.
QStringList snapshotPaths(const ProductProfile &profile)
{
    QStringList paths =
        QStringList{u"bin/version.txt"_s, u"bin/wso2carbon-version.txt"_s, profile.launcher} +
        profile.traits.indexNodeIdPaths;
    paths.append(profile.configuration + u"/datasources/*-datasources.xml"_s);
    paths.append(userStoreFolder(profile) + u"/*.xml"_s);
    for (const EditTemplate &place : profile.settingRules)
        paths.append(place.path);
    return paths;
}

QStringList keystorePaths(const ProductProfile &profile)
{
    return {pathsCopiedFromTemplateNode(profile).filter(u"/security"_s).first() + u"/*.jks"_s};
}

/// Those whose names tell something.
QStringList listedPaths(const ProductProfile &profile)
{
    return {profile.driverFolder + u"/*.jar"_s, profile.osgiBundleFolder + u"/*.jar"_s,
            profile.configuration + u"/etc/hazelcast.xml"_s,
            u"*/components/plugins/org.wso2.carbon.core_*"_s};
}

} // namespace

QByteArray snapshotScript(const QList<ProductProfile> &profiles, const QString &usualHome)
{
    const auto words = [&profiles](QLatin1StringView variable, const auto &pathsOf) {
        QStringList all;
        for (const ProductProfile &profile : profiles)
            all.append(std::invoke(pathsOf, profile));
        all.removeDuplicates();
        return assignment(variable, all.join(u'\n'));
    };
    const QString text = kScriptStart + assignment("usual_home"_L1, usualHome) +
                         words("configurations"_L1, &ProductProfile::configuration) +
                         words("files"_L1, snapshotPaths) + words("listed"_L1, listedPaths) +
                         words("folders"_L1, pathsCopiedFromTemplateNode) +
                         words("keystores"_L1, keystorePaths) + u'\n' +
                         resourceText(u"owner.sh"_s) + u'\n' + resourceText(u"secrets.sh"_s) +
                         u'\n' + resourceText(u"snapshot.sh"_s);
    return text.toUtf8();
}

QByteArray fillScript(const ProductProfile &profile, const NodePlan &node,
                      const NodeChanges &changes, FileSums &sums)
{
    const QString text = scriptHead(node) + packHead(profile) +
                         fileTable(changes.files + *changes.unchangedFiles, sums) + u'\n' +
                         commonText() + u'\n' + resourceText(u"secrets.sh"_s) + u'\n' +
                         resourceText(u"fill.sh"_s);
    return text.toUtf8();
}

QByteArray applyScript(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                       const NodeChanges &changes, FileSums &sums)
{
    const QString text = scriptHead(node) + packHead(profile) +
                         assignment("from_snapshot"_L1, changes.unchangedFiles ? u"1"_s : u"0"_s) +
                         fileTable(changes.files, sums) + linkTable(plan, node) +
                         callTable("each_with_passwords"_L1, "PATH LINES SHA256"_L1,
                                   sumsWithoutPasswords(changes.files)) +
                         u'\n' + commonText() + u'\n' + resourceText(u"apply.sh"_s);
    return text.toUtf8();
}

QByteArray rollbackScript(const ProductProfile &profile, const NodePlan &node)
{
    const QString text = scriptHead(node) + packHead(profile) + u'\n' + commonText() + u'\n' +
                         resourceText(u"rollback.sh"_s);
    return text.toUtf8();
}

QByteArray startScript(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                       bool launcherHasRoleFlags)
{
    const QString text = scriptHead(node) +
                         assignment("analytics_folder"_L1, profile.analyticsFolder()) +
                         assignment("log"_L1, logFile(profile)) +
                         assignment("members"_L1, membersBefore(plan, node).join(u'\n')) +
                         u"\nstart_server() {\n    %1\n}\n\n"_s.arg(
                             startCommandLine(profile, node, launcherHasRoleFlags)) +
                         resourceText(u"owner.sh"_s) + u'\n' + resourceText(u"server.sh"_s) +
                         u'\n' + resourceText(u"start.sh"_s);
    return text.toUtf8();
}

QByteArray jobScript(const ProductProfile &profile, const NodePlan &node)
{
    const QString text = scriptHead(node) + packHead(profile) +
                         assignment("log"_L1, logFile(profile)) + u'\n' + commonText() + u'\n' +
                         resourceText(u"server.sh"_s) + u'\n' + resourceText(u"job.sh"_s);
    return text.toUtf8();
}

QByteArray serviceScript(const ProductProfile &profile, const NodePlan &node,
                         bool launcherHasRoleFlags)
{
    const QStringList options = launcherOptions(profile, node, launcherHasRoleFlags);
    const QString text =
        scriptHead(node) + packHead(profile) + assignment("service"_L1, serviceName(node)) +
        assignment("product"_L1, profile.title) + assignment("launcher"_L1, profile.launcher) +
        assignment("options"_L1, options.join(u' ')) +
        assignment("spark_address"_L1, sparkAddress(profile, node)) + u'\n' + commonText() + u'\n' +
        resourceText(u"service.sh"_s);
    return text.toUtf8();
}

QByteArray checkScript(const ProductProfile &profile, const ClusterPlan &plan,
                       const FreePorts &ports, const QList<Connection> &services,
                       const NodePlan &node)
{
    QStringList own;
    for (const EffectivePort &port : ports.portsOf(node))
        own.append(u"%1 %2"_s.arg(QString::number(port.number), shellQuoted(port.description)));
    const QList<Connection> connections = services + peersOf(plan, ports, node);
    const QString text =
        scriptHead(node) + assignment("analytics_folder"_L1, profile.analyticsFolder()) +
        assignment("address"_L1, node.ip) +
        assignment("jdk"_L1, profile.traits.needsJava8 ? u"8"_s : u"7 or 8"_s) +
        assignment("synchronizes"_L1,
                   QString::number(int(plan.deploymentSync.kind == SyncKind::Svn))) +
        assignment("runs_spark"_L1, QString::number(int(runsSparkWorker(plan, node)))) +
        assignment("heap"_L1,
                   QString::number(heapSizeInMegabytes(
                       node.heapSize.isEmpty() ? profile.traits.heapSize : node.heapSize))) +
        linkTable(plan, node) + callTable("each_port"_L1, "PORT WHAT"_L1, own) +
        callTable("each_service"_L1, "HOST PORT WHAT"_L1, argumentsOf(connections, true)) +
        callTable("each_peer"_L1, "HOST PORT WHAT"_L1, argumentsOf(connections, false)) + u'\n' +
        resourceText(u"server.sh"_s) + u'\n' + resourceText(u"links.sh"_s) + u'\n' +
        resourceText(u"check.sh"_s);
    return text.toUtf8();
}

} // namespace das
