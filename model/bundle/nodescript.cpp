#include "bundle/nodescript.h"

#include "bundle/nodebundles.h"
#include "bundle/shelllibrary.h"
#include "bundle/snapshotscript.h"
#include "change/adminpassword.h"
#include "change/clusterkey.h"
#include "change/peerfiles.h"
#include "document/xmlpath.h"
#include "node/previoushome.h"
#include "pack/applications.h"
#include "pack/jars.h"
#include "plan/databases.h"
#include "plan/planjson.h"
#include "plan/sparklinks.h"
#include "plan/storedplan.h"
#include "profile/startline.h"
#include "support/fileio.h"
#include "support/sha256.h"
#include "support/shellquote.h"

#include <QDir>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

// This function is outside the namespace, because Q_INIT_RESOURCE works only in the global one.
static void initNodeResources()
{
    Q_INIT_RESOURCE(node);
}

namespace das {

namespace {

// The first lines of every generated script. They turn off ShellCheck's warnings about dollar signs
// in single quotes and about variables that a subshell changes, which are both intended.
const QString kScriptHeader =
    u"#!/bin/sh\n# shellcheck disable=SC2016,SC2030,SC2031\nset -u\nLC_ALL=C\nexport LC_ALL\n"_s;

/// The names of the shell files in resources/node/ that every variant of node.sh includes.
const QString kCommonShellFileNames =
    u"output owner common server links hosts backups history pack move databases check undo units service job events portguard subversion status"_s;

/// The names of the further shell files for the steps of DAS Setup that install no files.
const QString kControlShellFileNames = u"deployment inspect keystore observe standby stream"_s;

/// Before its first start, a node waits until a node that is earlier in the start order responds.
/// This is the maximum number of earlier nodes that it tries to contact.
constexpr qsizetype kMaxEarlierNodesToWaitFor = 3;

/// Returns the concatenated contents of shell files in resources/node/. `names` is a
/// space-separated list of their file names without ".sh".
QString concatenateShellFiles(const QString &names)
{
    initNodeResources();
    QString text;
    for (const QString &name : names.split(u' '))
        text += u'\n' +
                QString::fromUtf8(readFile(u":/das/node/%1.sh"_s.arg(name)).value_or(QByteArray()));
    return text;
}

QString shellAssignment(QLatin1StringView variable, const QString &value)
{
    return variable + u'=' + shellQuoted(value) + u'\n';
}

QString shellFlagAssignment(QLatin1StringView variable, bool isSet)
{
    return shellAssignment(variable, isSet ? u"1"_s : u"0"_s);
}

/// Generates the shell function `name`, which takes a command and runs it once for each of `lines`,
/// with that line as the arguments.
QString generateShellForEachFunction(QLatin1StringView name, QLatin1StringView arguments,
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

/// Generates the shell function each_planned_link, which tells node.sh which symbolic links Spark
/// needs on the node.
QString symlinkListShellFunction(const ClusterPlan &plan, const NodePlan &node)
{
    QStringList lines;
    // Spark needs the server's folder at the same path on all analyzer nodes, which a symbolic link
    // can provide. Other nodes do not need the link (facts: spark, settings).
    if (node.roles.testFlag(Role::Analyzer) && !plan.spark.symbolicLink.isEmpty())
        lines.append(shellQuoted(plan.spark.symbolicLink) + u" server || return 1"_s);
    for (const QString &home : symlinkPathsForSpark(plan, node))
        lines.append(shellQuoted(home) + u" home || return 1"_s);
    return generateShellForEachFunction("each_planned_link"_L1, "LINK KIND"_L1, lines);
}

QStringList endpointsAsShellArguments(const QList<NetworkEndpoint> &connections, bool mustBeOpen)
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

/// Returns the files that node.sh gets: those that change, and then those of a snapshot that must
/// not have changed. The previous contents are those that the node compares its files with.
QList<FileChange> filesToInstall(const ChangeSet &changes)
{
    QList<FileChange> files = changes.files;
    for (FileChange &file : files)
        file.before = changes.snapshotFiles.value(file.path, file.before);
    for (const auto &[path, bytes] : changes.snapshotFiles.asKeyValueRange()) {
        if (changes.findFile(path) == nullptr)
            files.append({path, bytes, bytes, 0644, bytes.isEmpty(), false, {}});
    }
    return files;
}

/// Returns one line for each file, with its permissions, its SHA-256 hashes before and after the
/// change, and its path. The hash of a file that does not exist is "-".
QString fileHashTableText(const QList<FileChange> &files)
{
    QStringList rows;
    for (const FileChange &file : files)
        rows.append(u"%1 %2 %3 %4"_s.arg(
            u"%1"_s.arg(file.mode, 4, 8, QChar(u'0')),
            file.isNew ? u"-"_s : sha256HexDigest(file.before),
            file.after.isEmpty() ? u"-"_s : sha256HexDigest(file.after), file.path));
    return rows.join(u'\n');
}

/// Returns checksums that ignore passwords, one row for each file in which a password changes. A
/// row has the path, the line numbers of the passwords, and the SHA-256 hash of the file with those
/// passwords removed. install.sh computes the same hash on the node.
QStringList fileHashesIgnoringPasswords(const QList<FileChange> &files)
{
    static const QRegularExpression password(u"\\A([ \\t]*<[A-Za-z]*assword>)[^<]*<"_s);
    QStringList rows;
    for (const FileChange &file : files) {
        if (std::ranges::none_of(file.changes, &Change::secret))
            continue;
        QStringList lines = QString::fromLatin1(file.after).split(u'\n');
        QStringList passwordLineNumbers;
        for (const Change &change : file.changes) {
            if (!change.secret || change.line < 1 || change.line > lines.size())
                continue;
            lines[change.line - 1].replace(password, u"\\1<"_s);
            passwordLineNumbers.append(QString::number(change.line));
        }
        rows.append(u"%1 '%2' %3"_s.arg(shellQuoted(file.path), passwordLineNumbers.join(u' '),
                                        sha256HexDigest(lines.join(u'\n').toLatin1())));
    }
    return rows;
}

/// Returns the paths of all files that a deployment can change on a node. `node.sh inspect` reports
/// the hash of each one.
QStringList pathsChangedByDeployment(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList paths;
    for (const FileEditRules &file : profile.files)
        paths.append(file.path);
    if (hasKeystoreFile(plan))
        paths += deployedKeystorePaths(profile);
    for (const QString &jar : jarPathsInPlan(plan)) {
        if (jar.isEmpty())
            continue;
        for (const QString &folder : {profile.driverFolder, profile.osgiBundleFolder})
            paths.append(folder + u'/' + jar.section(u'/', -1));
    }
    paths.removeDuplicates();
    return paths;
}

QString serverPathVariables(const ProductProfile &profile)
{
    return shellAssignment("analytics_folder"_L1, profile.analyticsFolder()) +
           shellAssignment("configuration"_L1, profile.configuration) +
           shellAssignment("log"_L1, logFile(profile));
}

QString productShellVariables(const ProductProfile &profile)
{
    return shellAssignment("product"_L1, profile.title) +
           shellAssignment("version_line"_L1, profile.versionLine) +
           shellAssignment("launcher"_L1, profile.launcher) + serverPathVariables(profile) +
           shellAssignment("java_versions"_L1,
                           profile.traits.needsJava8 ? u"1.8"_s : u"1.7 1.8"_s) +
           shellAssignment("index_id_files"_L1, profile.traits.indexNodeIdPaths.join(u'\n'));
}

/// Returns the shell variables that tell node.sh which files and folders to carry over from the old
/// installation folder to the new one in a product update (facts: files, updated pack).
QString folderMoveShellVariables(const ProductProfile &profile, const ClusterPlan &plan)
{
    const QString server = artifactFolder(profile) + u"/../../../"_s;
    const QString patchesFolder = QDir::cleanPath(profile.osgiBundleFolder + u"/../patches"_s);
    const QStringList userAddedPaths{profile.driverFolder, profile.osgiBundleFolder,
                                     artifactFolder(profile),
                                     QDir::cleanPath(server + u"repository/tenants"_s)};
    QStringList settings =
        pathsCopiedFromTemplateNode(profile) + pathsChangedByDeployment(profile, plan);
    settings.append(QDir::cleanPath(server + u"password-persist"_s));
    settings.removeIf([&](const QString &path) {
        return path == patchesFolder || userAddedPaths.contains(path) ||
               path.startsWith(profile.configuration + u'/');
    });
    settings.removeDuplicates();
    return shellAssignment("setting_paths"_L1, settings.join(u'\n')) +
           shellAssignment("addition_paths"_L1, userAddedPaths.join(u'\n')) +
           shellAssignment("patch_folder"_L1, patchesFolder);
}

/// Returns the value of `planned_databases`, which resources/node/databases.sh describes.
QString plannedDatabaseTable(const ClusterPlan &plan, const NodePlan &node)
{
    QStringList rows;
    const auto addRow = [&](const QString &purpose, const Database &database) {
        if (database.isPlanned())
            rows.append(u"%1\t%2\t%3"_s.arg(purpose, effectiveDatabaseUser(plan, database),
                                            withoutUrlPassword(jdbcUrl(plan, database))));
    };
    if (const Database local = localRegistryDatabase(plan, node);
        !(local.name + local.url).isEmpty())
        addRow(kLocalRegistryJsonKey, local);
    for (const SharedDatabase &database : sharedDatabases()) {
        if (database.isNeededBy(plan))
            addRow(database.key, plan.databases.*database.member);
    }
    if (const EventStorePlan &store = plan.eventStore; store.kind == EventStoreKind::HBase) {
        const QString port = u':' + QString::number(store.zookeeperPort);
        rows.append(u"eventStore\t\thbase://"_s + store.zookeeperQuorum.join(port + u',') + port +
                    store.znodeParent);
    }
    return rows.join(u'\n');
}

QString subversionShellVariables(const DeploymentSyncPlan &sync)
{
    static const QRegularExpression trailingSlashes(u"/+\\z"_s);
    static const QHash<QString, int> defaultPorts{
        {u"http"_s, 80}, {u"https"_s, 443}, {u"svn"_s, 3690}};
    const bool synchronizes = sync.kind == DeploymentSyncKind::Svn;
    const QString url = synchronizes ? sync.url.trimmed().remove(trailingSlashes) : QString();
    QUrl canonicalUrl(url); // The command "svn info" prints a URL in this form.
    if (canonicalUrl.port() == defaultPorts.value(canonicalUrl.scheme()))
        canonicalUrl.setPort(-1);
    return shellFlagAssignment("synchronizes"_L1, synchronizes) +
           shellAssignment("svn_url"_L1, url) +
           shellAssignment("canonical_svn_url"_L1, canonicalUrl.toString(QUrl::FullyEncoded)) +
           shellFlagAssignment("appends_tenant"_L1, sync.appendTenantId);
}

QString clusterShellVariables(const ClusterPlan &plan)
{
    return shellAssignment("domain"_L1, plan.cluster.domain) +
           shellAssignment("plan_timeout"_L1, QString::number(plan.ssh.timeoutSeconds)) +
           shellAssignment("hosts_lines"_L1, QString::fromUtf8(hostsFileLines(plan)).trimmed()) +
           shellFlagAssignment("plan_closes_event_ports"_L1, plan.cluster.closesEventPorts) +
           subversionShellVariables(plan.deploymentSync) +
           shellFlagAssignment("mounts_registry"_L1, plan.databases.registry.isPlanned());
}

/// Returns the variable that lists the nodes of the plan, in the form of the history.
QString nodeListShellVariable(const ClusterPlan &plan)
{
    QStringList nodes;
    for (const NodePlan &node : plan.nodes)
        nodes.append(u"node=%1\t%2\t%3"_s.arg(node.id, node.ip, node.home));
    return shellAssignment("cluster_nodes"_L1, nodes.join(u'\n'));
}

/// Returns the secret that `edit` writes, if `changes` lets a node keep it: "password", "key", or
/// an empty string.
QString keptSecretOf(const EditOp &edit, const ChangeSet &changes)
{
    if (changes.keepsKey && edit.subject == EditSubject::Key)
        return u"key"_s;
    return changes.keepsAdminPassword && edit.subject == EditSubject::AdminPassword ? u"password"_s
                                                                                    : QString();
}

/// Returns the name of the XML element or attribute that `edit` writes. For another kind of file,
/// returns "-", which lets the node keep the whole file.
QString keptNameOf(const FileEditRules &file, const EditOp &edit)
{
    const Result<XmlPath> path =
        file.kind == DocumentKind::Xml ? parseXmlPath(edit.location) : fail({});
    if (!path)
        return u"-"_s;
    return path->attribute.isEmpty() ? path->steps.last().name : path->attribute;
}

/// Returns keep.sh with its table, or an empty string if the node keeps no secret.
QString keptValuesShellPart(const ProductProfile &profile, const ChangeSet &changes, bool usesVault)
{
    QMap<QString, QStringList> namesBySecretAndPath;
    for (const FileEditRules &file : profile.files) {
        for (const EditRule &rule : file.edits) {
            // With Secure Vault, the node only compares the secrets, for which one place is enough.
            if (usesVault && rule.op.id != kAdminPasswordRuleId)
                continue;
            if (const QString secret = keptSecretOf(rule.op, changes); !secret.isEmpty())
                namesBySecretAndPath[secret + u' ' + file.path].append(keptNameOf(file, rule.op));
        }
    }
    for (const QString &path : changes.keepsKey ? deployedKeystorePaths(profile) : QStringList())
        namesBySecretAndPath[u"key "_s + path].append(u"-"_s);
    QStringList rows;
    for (auto [secretAndPath, names] : namesBySecretAndPath.asKeyValueRange()) {
        names.removeDuplicates();
        rows.append(secretAndPath + u' ' + names.join(u'|'));
    }
    if (rows.isEmpty())
        return {};
    return u'\n' + shellAssignment("kept_values"_L1, rows.join(u'\n')) +
           shellFlagAssignment("uses_vault"_L1, usesVault) + concatenateShellFiles(u"keep"_s);
}

QString inspectionShellVariables(const ProductProfile &profile, const ClusterPlan &plan)
{
    return shellAssignment("jar_folders"_L1,
                           profile.driverFolder + u'\n' + profile.osgiBundleFolder) +
           shellAssignment("status_files"_L1, pathsChangedByDeployment(profile, plan).join(u'\n'));
}

} // namespace

NodeScripts::NodeScripts(const ProductProfile &profile, const ClusterPlan &plan,
                         BundlePasswords passwords)
    : m_profile(profile),
      m_plan(plan),
      m_passwords(passwords),
      m_ports(plan, &profile),
      m_serviceEndpoints(externalServiceEndpoints(profile, plan)),
      m_clusterShellVariables(productShellVariables(profile) +
                              folderMoveShellVariables(profile, plan) +
                              clusterShellVariables(plan) + nodeListShellVariable(plan)),
      m_storedPlan(QString::fromUtf8(planToJson(planToStore(plan))))
{
    for (const QList<NodePlan> &group : startOrder(plan))
        m_firstNodesInStartOrder += group;
    m_firstNodesInStartOrder = m_firstNodesInStartOrder.mid(0, kMaxEarlierNodesToWaitFor + 1);
}

QByteArray NodeScripts::bundleScript(const NodePlan &node, const ChangeSet &changes) const
{
    return script(node, changes,
                  keptValuesShellPart(m_profile, changes, m_plan.cluster.usesSecureVault) +
                      installationParts(changes));
}

QByteArray NodeScripts::installationScript(const NodePlan &node, const ChangeSet &changes) const
{
    return script(node, changes,
                  installationParts(changes) + concatenateShellFiles(u"deployment"_s));
}

QByteArray NodeScripts::controlScript(const NodePlan &node, const ChangeSet &changes) const
{
    return script(node, changes,
                  controlVariables() + concatenateShellFiles(kControlShellFileNames));
}

QByteArray NodeScripts::commandScript(const NodePlan &node, const ChangeSet &changes,
                                      const QString &command) const
{
    static const ShellLibrary library(
        concatenateShellFiles(kCommonShellFileNames + u' ' + kControlShellFileNames + u" main"_s));
    return (preamble(node, changes) + controlVariables() + library.scriptFor(u"run_"_s + command))
        .toUtf8();
}

/// Returns a variant of node.sh: the preamble, the common parts, `ownParts`, and the code that runs
/// the command.
QByteArray NodeScripts::script(const NodePlan &node, const ChangeSet &changes,
                               const QString &ownParts) const
{
    static const QString commonCode = concatenateShellFiles(kCommonShellFileNames);
    static const QString mainCode = concatenateShellFiles(u"main"_s);
    return (preamble(node, changes) + commonCode + ownParts + mainCode).toUtf8();
}

/// Returns the start of node.sh: the variables and functions that describe the node and its
/// cluster.
QString NodeScripts::preamble(const NodePlan &node, const ChangeSet &changes) const
{
    return kScriptHeader +
           u"# Created by DAS Setup. To see the commands, run: sh node.sh --help\n"_s +
           nodeShellVariables(node, changes) + m_clusterShellVariables +
           symlinkListShellFunction(m_plan, node) + portListShellFunctions(node) +
           portGuardShellFunction(node);
}

QString NodeScripts::controlVariables() const
{
    return u'\n' + inspectionShellVariables(m_profile, m_plan);
}

/// Returns the list of the files to install, and the code that installs them.
QString NodeScripts::installationParts(const ChangeSet &changes) const
{
    const bool hasPlaceholders = m_passwords == BundlePasswords::Placeholders;
    QString text =
        u"\n# The files to install. Each line has a mode, the hashes before and after the installation, and a path.\n"_s +
        shellAssignment("bundle_files"_L1, fileHashTableText(filesToInstall(changes))) +
        u"# The plan, which is stored with the backup. It has no passwords.\n"_s +
        shellAssignment("stored_plan"_L1, m_storedPlan) +
        shellFlagAssignment("has_placeholders"_L1, hasPlaceholders) +
        shellFlagAssignment("from_snapshot"_L1, changes.startsFromSnapshot) +
        generateShellForEachFunction("each_with_passwords"_L1, "PATH LINES SHA256"_L1,
                                     fileHashesIgnoringPasswords(changes.files)) +
        concatenateShellFiles(u"install"_s);
    if (hasPlaceholders)
        text += concatenateShellFiles(u"passwords"_s);
    if (changes.startsFromSnapshot)
        text += shellAssignment("saved_files"_L1, changes.savedFilesToFillFrom.join(u'\n')) +
                secretMaskingShellVariables() + concatenateShellFiles(u"secrets keystore fill"_s);
    return text;
}

QString NodeScripts::nodeShellVariables(const NodePlan &node, const ChangeSet &changes) const
{
    QStringList endpointsOfEarlierStartingNodes;
    for (const NodePlan &other : m_firstNodesInStartOrder) {
        if (other.id != node.id && node.id != m_firstNodesInStartOrder.first().id)
            endpointsOfEarlierStartingNodes.append(other.ip + u' ' + QString::number(other.port) +
                                                   u' ' + other.id);
    }
    const QString &heapSize = node.heapSize.isEmpty() ? m_profile.traits.heapSize : node.heapSize;
    // During a product update, node.sh searches for the node's old installation folder by its
    // cluster port. An empty cluster_port disables that search. Set the port only if the plan still
    // contains this node with the same address and folder.
    const NodePlan *planned = m_plan.node(node.id);
    const bool matchesNodeInPlan =
        planned != nullptr && planned->ip == node.ip && planned->home == node.home;
    return shellAssignment("node"_L1, node.id) + shellAssignment("address"_L1, node.ip) +
           shellAssignment("plan_home"_L1, node.home) +
           shellAssignment("plan_java_home"_L1,
                           node.javaHome.isEmpty() ? m_plan.cluster.javaHome : node.javaHome) +
           shellAssignment("cluster_port"_L1,
                           matchesNodeInPlan ? QString::number(node.port) : QString()) +
           shellAssignment("snapshot_home"_L1, readSnapshotOrigin(node.snapshot).home) +
           shellAssignment("identity"_L1,
                           u"%1\t%2\t%3"_s.arg(m_plan.cluster.domain, node.ip, node.home)) +
           shellAssignment("roles"_L1, roleNames(node.roles).join(u' ')) +
           shellAssignment("service"_L1, serviceName(node)) +
           shellAssignment("start_command"_L1,
                           startCommandLine(m_profile, node, changes.areRolesSetInStartScript)) +
           shellAssignment("roleless_command"_L1, startCommandLine(m_profile, NodePlan(), false)) +
           eventPortVariables(node) +
           shellAssignment(
               "earlier_members"_L1,
               endpointsOfEarlierStartingNodes.mid(0, kMaxEarlierNodesToWaitFor).join(u'\n')) +
           shellAssignment("planned_databases"_L1, plannedDatabaseTable(m_plan, node)) +
           shellFlagAssignment("runs_spark"_L1, runsSparkWorker(m_plan, node)) +
           shellAssignment("heap"_L1, QString::number(heapSizeInMegabytes(heapSize)));
}

/// Returns the numbers of the ports on which `node` receives events.
QStringList NodeScripts::eventPorts(const NodePlan &node) const
{
    QStringList numbers;
    for (const EffectivePort &port : m_ports.portsOpenedBy(node)) {
        if (port.peerKind == "clients"_L1)
            numbers.append(QString::number(port.number));
    }
    return numbers;
}

QString NodeScripts::eventPortVariables(const NodePlan &node) const
{
    QString otherReceiver;
    if (isHaWorker(m_plan, node)) {
        for (const NodePlan &other : m_plan.nodesWith(Role::Receiver)) {
            if (other.id != node.id && isHaWorker(m_plan, other))
                otherReceiver = other.ip + u':' + eventPorts(other).value(0);
        }
    }
    return shellAssignment("event_ports"_L1, eventPorts(node).join(u',')) +
           shellAssignment("other_receiver"_L1, otherReceiver);
}

/// Returns the shell function that prints the script with which a receiver's systemd unit closes
/// the event ports. That script is the same for all variants of node.sh.
QString NodeScripts::portGuardShellFunction(const NodePlan &node) const
{
    static const QString code =
        ShellLibrary(concatenateShellFiles(u"output owner common server job events portguard"_s))
            .scriptFor(u"run_port_guard"_s);
    if (eventPorts(node).isEmpty())
        return {};
    return u"print_port_guard() {\n    cat <<'PORT_GUARD'\n"_s + kScriptHeader +
           u"# Written by DAS Setup. It closes the event ports while the server starts.\n"_s +
           eventPortVariables(node) +
           shellAssignment("timeout"_L1, QString::number(m_plan.ssh.timeoutSeconds)) +
           serverPathVariables(m_profile) + code + u"run_port_guard \"$@\"\nPORT_GUARD\n}\n"_s;
}

QString NodeScripts::portListShellFunctions(const NodePlan &node) const
{
    QStringList listeningPortRows;
    for (const EffectivePort &port : m_ports.portsOpenedBy(node))
        listeningPortRows.append(QString::number(port.number) + u' ' +
                                 shellQuoted(port.description));
    const QList<NetworkEndpoint> connections =
        m_serviceEndpoints + peerEndpoints(m_plan, m_ports, node);
    return generateShellForEachFunction("each_port"_L1, "PORT PURPOSE"_L1, listeningPortRows) +
           generateShellForEachFunction("each_service"_L1, "HOST PORT PURPOSE"_L1,
                                        endpointsAsShellArguments(connections, true)) +
           generateShellForEachFunction("each_peer"_L1, "HOST PORT PURPOSE"_L1,
                                        endpointsAsShellArguments(connections, false));
}

InputStream filesForNodeScript(const ChangeSet &changes)
{
    QByteArrayList parts;
    for (const FileChange &file : changes.files)
        parts += {QByteArray::number(file.after.size()) + '\n', file.after};
    // A file that need not change is sent without contents.
    parts.append(QByteArray("0\n").repeated(filesToInstall(changes).size() - changes.files.size()));
    qint64 size = 0;
    for (const QByteArray &part : std::as_const(parts))
        size += part.size();
    return {size, [parts](const InputStream::Receiver &receive) {
                // all_of() stops sending as soon as the receiver wants no more.
                std::ignore = std::ranges::all_of(parts, receive);
                return Result<>();
            }};
}

QByteArray snapshotScript(const QList<ProductProfile> &profiles, const QString &usualHome)
{
    const QString text = kScriptHeader + snapshotShellVariables(profiles, usualHome) +
                         secretMaskingShellVariables() +
                         concatenateShellFiles(u"output owner secrets keystore snapshot"_s) +
                         u"\nrun_snapshot \"$@\"\n"_s;
    return text.toUtf8();
}

} // namespace das
