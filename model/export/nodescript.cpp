#include "export/nodescript.h"

#include "change/clusterkey.h"
#include "change/peerfiles.h"
#include "export/nodefiles.h"
#include "export/snapshotscript.h"
#include "home/applications.h"
#include "home/previoushome.h"
#include "pack/jars.h"
#include "plan/sparklinks.h"
#include "profile/startline.h"
#include "support/fileio.h"
#include "support/sha256.h"
#include "support/shellquote.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

// Q_INIT_RESOURCE declares a function of the global namespace.
static void initNodeResources()
{
    Q_INIT_RESOURCE(node);
}

namespace das {

namespace {

// ShellCheck would report the dollar signs in quoted values, and the variables that a subshell
// changes on purpose.
const QString kScriptStart =
    u"#!/bin/sh\n# shellcheck disable=SC2016,SC2030,SC2031\nset -u\nLC_ALL=C\nexport LC_ALL\n"_s;

/// The files of resources/node/ that both the full script and the short script contain.
const QString kCommonParts =
    u"output owner common server links hosts backups history pack move check undo service job "
    "events keystore observe status stream"_s;

/// A node that starts for the first time waits until one of this many earlier nodes responds.
constexpr qsizetype kEarlierMemberCount = 3;

/// Joins the files of resources/node/ that `names` lists, separated by spaces and without suffix.
QString scriptParts(const QString &names)
{
    initNodeResources();
    QString text;
    for (const QString &name : names.split(u' '))
        text += u'\n' +
                QString::fromUtf8(readFile(u":/das/node/%1.sh"_s.arg(name)).value_or(QByteArray()));
    return text;
}

QString assignment(QLatin1StringView variable, const QString &value)
{
    return variable + u'=' + shellQuoted(value) + u'\n';
}

QString flagAssignment(QLatin1StringView variable, bool isSet)
{
    return assignment(variable, isSet ? u"1"_s : u"0"_s);
}

/// Returns a shell function that calls a command once for each of `lines`, its arguments.
QString shellTableFunction(QLatin1StringView name, QLatin1StringView arguments,
                           const QStringList &lines)
{
    QString table = u"\n"
                    "# Calls COMMAND once for each line below, with the arguments %2.\n"
                    "%1() { # COMMAND\n"
                    "    :\n"_s.arg(name, arguments);
    for (const QString &line : lines)
        table += u"    \"$1\" "_s + line + u'\n';
    return table + u"}\n"_s;
}

/// Returns the shell function that lists the symbolic links of the node, as links.sh describes
/// them.
QString linkTableFunction(const ClusterPlan &plan, const NodePlan &node)
{
    QStringList lines;
    // Only analyzers use the link (facts: spark, settings).
    if (node.roles.testFlag(Role::Analyzer) && !plan.spark.symbolicLink.isEmpty())
        lines.append(shellQuoted(plan.spark.symbolicLink) + u" server || return 1"_s);
    for (const QString &home : requiredSparkLinkPaths(plan, node))
        lines.append(shellQuoted(home) + u" home || return 1"_s);
    return shellTableFunction("each_link"_L1, "LINK KIND"_L1, lines);
}

QStringList connectionRows(const QList<NetworkEndpoint> &connections, bool mustBeOpen)
{
    QStringList lines;
    for (const NetworkEndpoint &target : connections) {
        const bool hasHostName = !target.host.isEmpty() && !target.host.contains(u' ');
        if (target.mustBeOpen == mustBeOpen && hasHostName && !target.port.isEmpty())
            lines.append(shellQuoted(target.host) + u' ' + shellQuoted(target.port) + u' ' +
                         shellQuoted(target.purpose));
    }
    return lines;
}

/// Returns a line "MODE BEFORE AFTER PATH" for each file, with SHA-256 hashes.
QString fileRows(const QList<FileChange> &files, FileHashCache &sums)
{
    QStringList rows;
    for (const FileChange &file : files)
        rows.append(u"%1 %2 %3 %4"_s.arg(u"%1"_s.arg(file.mode, 4, 8, QChar(u'0')),
                                         file.isNew ? u"-"_s : sums.before(file), sums.after(file),
                                         file.path));
    return rows.join(u'\n');
}

/// Returns "PATH LINES SHA256" for each file whose passwords change. The hash leaves out the
/// passwords in those lines, as install.sh does.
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

/// Returns the paths whose hashes `node.sh status` reports: all that a plan can change.
QStringList statusPaths(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList paths;
    for (const FileEditRules &file : profile.files)
        paths.append(file.path);
    if (hasKeystoreFile(plan))
        paths += deployedKeystorePaths(profile);
    for (const QString &jar : jarPathsOf(plan)) {
        if (jar.isEmpty())
            continue;
        for (const QString &folder : {profile.driverFolder, profile.osgiBundleFolder})
            paths.append(folder + u'/' + jar.section(u'/', -1));
    }
    paths.removeDuplicates();
    return paths;
}

QString productVariables(const ProductProfile &profile)
{
    return assignment("product"_L1, profile.title) +
           assignment("version_line"_L1, profile.versionLine) +
           assignment("analytics_folder"_L1, profile.analyticsFolder()) +
           assignment("configuration"_L1, profile.configuration) +
           assignment("launcher"_L1, profile.launcher) + assignment("log"_L1, logFile(profile)) +
           assignment("java_versions"_L1, profile.traits.needsJava8 ? u"1.8"_s : u"1.7 1.8"_s) +
           assignment("index_id_files"_L1, profile.traits.indexNodeIdPaths.join(u'\n')) +
           assignment("jar_folders"_L1, profile.driverFolder + u'\n' + profile.osgiBundleFolder);
}

/// Returns the paths that a node takes along to another installation folder, as move.sh needs them
/// (facts: files, updated pack).
QString moveVariables(const ProductProfile &profile, const ClusterPlan &plan)
{
    const QString server = applicationFolder(profile) + u"/../../../"_s;
    const QString patches = QDir::cleanPath(profile.osgiBundleFolder + u"/../patches"_s);
    const QStringList additions{profile.driverFolder, profile.osgiBundleFolder,
                                applicationFolder(profile),
                                QDir::cleanPath(server + u"repository/tenants"_s)};
    QStringList settings = pathsCopiedFromTemplateNode(profile) + statusPaths(profile, plan);
    settings.append(QDir::cleanPath(server + u"password-persist"_s));
    settings.removeIf([&](const QString &path) {
        return path == patches || additions.contains(path) ||
               path.startsWith(profile.configuration + u'/');
    });
    settings.removeDuplicates();
    return assignment("setting_paths"_L1, settings.join(u'\n')) +
           assignment("addition_paths"_L1, additions.join(u'\n')) +
           assignment("patch_folder"_L1, patches);
}

QString clusterVariables(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList nodes;
    for (const NodePlan &node : plan.nodes)
        nodes.append(u"node=%1\t%2\t%3"_s.arg(node.id, node.ip, node.home));
    return assignment("domain"_L1, plan.cluster.domain) +
           assignment("cluster_nodes"_L1, nodes.join(u'\n')) +
           assignment("hosts_lines"_L1, QString::fromUtf8(hostsLines(plan)).trimmed()) +
           flagAssignment("synchronizes"_L1, plan.deploymentSync.kind == SyncKind::Svn) +
           assignment("status_files"_L1, statusPaths(profile, plan).join(u'\n'));
}

} // namespace

NodeScripts::NodeScripts(const ProductProfile &profile, const ClusterPlan &plan)
    : m_profile(profile),
      m_plan(plan),
      m_ports(plan, &profile),
      m_services(serviceEndpoints(profile, plan)),
      m_clusterVariables(productVariables(profile) + moveVariables(profile, plan) +
                         clusterVariables(profile, plan))
{
    for (const QList<NodePlan> &group : startOrder(plan))
        m_firstNodes += group;
    m_firstNodes = m_firstNodes.mid(0, kEarlierMemberCount + 1);
}

QByteArray NodeScripts::scriptFor(const NodePlan &node, const NodeChanges &changes,
                                  FileHashCache &sums) const
{
    static const QString code =
        scriptParts(kCommonParts + u" secrets fill install snapshot main"_s);
    if (m_snapshotVariables.isEmpty())
        m_snapshotVariables = snapshotVariables({m_profile}, {}) + maskingVariables({m_profile});
    const QString text =
        commonText(node, changes) + m_snapshotVariables +
        flagAssignment("from_snapshot"_L1, changes.unchangedFiles.has_value()) +
        assignment(
            "bundle_files"_L1,
            fileRows(changes.files + changes.unchangedFiles.value_or(QList<FileChange>()), sums)) +
        shellTableFunction("each_with_passwords"_L1, "PATH LINES SHA256"_L1,
                           sumsWithoutPasswords(changes.files)) +
        code;
    return text.toUtf8();
}

QByteArray NodeScripts::shortScriptFor(const NodePlan &node, const NodeChanges &changes) const
{
    static const QString code = scriptParts(kCommonParts + u" main"_s);
    return QString(commonText(node, changes) + code).toUtf8();
}

/// Returns the start of a script, with the variables and tables that kCommonParts need.
QString NodeScripts::commonText(const NodePlan &node, const NodeChanges &changes) const
{
    return kScriptStart +
           u"# Created by DAS Setup. To see the commands, run: sh node.sh --help\n"_s +
           nodeVariables(node, changes) + m_clusterVariables + linkTableFunction(m_plan, node) +
           checkTables(node);
}

QString NodeScripts::nodeVariables(const NodePlan &node, const NodeChanges &changes) const
{
    QStringList earlierMembers;
    for (const NodePlan &other : m_firstNodes) {
        if (other.id != node.id && node.id != m_firstNodes.first().id)
            earlierMembers.append(other.ip + u' ' + QString::number(other.port));
    }
    QStringList eventPorts;
    for (const EffectivePort &port : m_ports.portsOf(node)) {
        if (port.peerKind == "clients"_L1)
            eventPorts.append(QString::number(port.number));
    }
    const QString &heapSize = node.heapSize.isEmpty() ? m_profile.traits.heapSize : node.heapSize;
    // Without a port, node.sh does not look for a previous folder. A former node never moves.
    const NodePlan *planned = m_plan.node(node.id);
    const bool isCurrentPlanNode =
        planned != nullptr && planned->ip == node.ip && planned->home == node.home;
    return assignment("node"_L1, node.id) + assignment("address"_L1, node.ip) +
           assignment("plan_home"_L1, node.home) +
           assignment("cluster_port"_L1,
                      isCurrentPlanNode ? QString::number(node.port) : QString()) +
           assignment("snapshot_home"_L1, snapshotOriginOf(node.snapshot).home) +
           assignment("identity"_L1,
                      u"%1\t%2\t%3"_s.arg(m_plan.cluster.domain, node.ip, node.home)) +
           assignment("service"_L1, serviceName(node)) +
           assignment("start_command"_L1,
                      startCommandLine(m_profile, node, changes.launcherHasRoleFlags)) +
           assignment("roleless_command"_L1, startCommandLine(m_profile, NodePlan(), false)) +
           assignment("event_ports"_L1, eventPorts.join(u',')) +
           assignment("earlier_members"_L1,
                      earlierMembers.mid(0, kEarlierMemberCount).join(u'\n')) +
           flagAssignment("runs_spark"_L1, runsSparkWorker(m_plan, node)) +
           assignment("heap"_L1, QString::number(heapSizeInMegabytes(heapSize)));
}

QString NodeScripts::checkTables(const NodePlan &node) const
{
    QStringList ownPorts;
    for (const EffectivePort &port : m_ports.portsOf(node))
        ownPorts.append(QString::number(port.number) + u' ' + shellQuoted(port.description));
    const QList<NetworkEndpoint> connections = m_services + peerEndpoints(m_plan, m_ports, node);
    return shellTableFunction("each_port"_L1, "PORT PURPOSE"_L1, ownPorts) +
           shellTableFunction("each_service"_L1, "HOST PORT PURPOSE"_L1,
                              connectionRows(connections, true)) +
           shellTableFunction("each_peer"_L1, "HOST PORT PURPOSE"_L1,
                              connectionRows(connections, false));
}

QByteArray snapshotScript(const QList<ProductProfile> &profiles, const QString &usualHome)
{
    const QString text =
        kScriptStart + snapshotVariables(profiles, usualHome) + maskingVariables(profiles) +
        scriptParts(u"output owner secrets keystore snapshot"_s) + u"\nrun_snapshot \"$@\"\n"_s;
    return text.toUtf8();
}

} // namespace das
