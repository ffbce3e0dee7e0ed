#include "bundle/nodescript.h"

#include "bundle/nodebundles.h"
#include "change/clusterkey.h"
#include "document/xmlpath.h"
#include "pack/drivers.h"
#include "pack/jars.h"
#include "pack/packarchive.h"
#include "plan/databases.h"
#include "plan/planjson.h"
#include "plan/sparklinks.h"
#include "plan/storedplan.h"
#include "profile/hostneeds.h"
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

// The first lines of the scripts other than node.sh. They turn off ShellCheck's warnings about
// dollar signs in single quotes and about variables that a subshell changes, which are intended.
const QString kScriptHeader =
    u"#!/bin/sh\n# shellcheck disable=SC2016,SC2030,SC2031\nset -u\nLC_ALL=C\nexport LC_ALL\n"_s;

/// The files of node.sh in the order in which they are read. portguard.sh needs the files up to
/// itself in one piece, and main.sh runs the command.
const QStringList kAllParts =
    u"output owner common home server log network events portguard backups identity otherhome "
    "originals java links hosts units service subversion firstsync databases transaction merge "
    "pack change install bundle keep keystore undo job "
    "start partners restart removal status check networkcheck deployment inspect inspecthost "
    "observe standby stream signin main"_s.split(u' ');

// These groups of files need each other, or are needed together.
const QString kBaseParts = u" output owner common home server backups identity main"_s;
const QString kHostParts = u" log network events portguard java links hosts units service"_s;
const QString kInstallParts = u" change install transaction links subversion"_s;
const QString kUndoParts = u" undo transaction links"_s;
const QString kStartParts = kHostParts + u" job start subversion firstsync"_s;
const QString kCheckParts = kHostParts + u" check networkcheck subversion"_s;
const QString kInspectParts = u" inspect status otherhome originals databases"_s;

/// Before its first start, a node waits until a node that is earlier in the start order responds.
/// This is the maximum number of earlier nodes that it tries to contact.
constexpr qsizetype kMaxEarlierNodesToWaitFor = 3;

/// Returns the contents of resources/node/`name`.sh.
QByteArray shellFile(const QString &name)
{
    static const QHash<QString, QByteArray> files = [] {
        initNodeResources();
        QHash<QString, QByteArray> contents;
        for (const QFileInfo &file : QDir(u":/das/node"_s).entryInfoList())
            contents.insert(file.baseName(), readFile(file.filePath()).value_or(QByteArray()));
        return contents;
    }();
    return files.value(name);
}

QByteArray concatenateShellFiles(const QStringList &names)
{
    QByteArray text;
    for (const QString &name : names)
        text += shellFile(name);
    return text;
}

/// Returns the files that DAS Setup sends for `task`, apart from those that every command needs.
QString partsForTask(const ScriptTask &task)
{
    const QString &command = task.command;
    const QString host = task.isFilesOnly ? QString() : kHostParts;
    const QString folder = task.folder.mayLackProduct ? u" pack"_s : QString();
    if (command == "lock"_L1 || command == "prune"_L1)
        return {};
    if (command == "unlock"_L1)
        return task.folder.mayHaveOldBackups ? u" merge transaction links"_s : QString();
    if (command == "install"_L1)
        return kInstallParts + host + folder;
    if (command == "undo"_L1)
        return kUndoParts + host + folder + (task.isFilesOnly ? u" pack"_s : QString());
    if (command == "check"_L1)
        return kCheckParts + folder;
    if (command == "signin"_L1)
        return kCheckParts + folder + u" signin"_s;
    if (command == "start"_L1)
        return kStartParts + u" partners"_s;
    if (command == "stop"_L1 || command == "restart"_L1)
        return kStartParts + u" partners restart removal pack"_s + kUndoParts + folder +
               (task.installsFiles ? kInstallParts : QString());
    if (command == "stream"_L1)
        return u" stream"_s;
    if (command == "inspect"_L1 && task.isFilesOnly)
        return kInspectParts;
    return kInspectParts + kHostParts + u" subversion inspecthost observe keystore standby"_s;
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
    QString table = u"# Calls COMMAND once for each line below, with the arguments %2.\n"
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
    if (node.roles.testFlag(Role::Analyzer) && !sparkLinkPath(plan).isEmpty())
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

/// Returns a line with the SHA-256 hash and the path of each file, with "-" for a missing one.
QString unchangedFilesTableText(const QMap<QString, QByteArray> &files)
{
    QStringList rows;
    for (const auto &[path, bytes] : files.asKeyValueRange())
        rows.append((bytes.isEmpty() ? u"-"_s : sha256HexDigest(bytes)) + u' ' + path);
    return rows.join(u'\n');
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
/// passwords removed. bundle.sh computes the same hash on the node.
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
    const QString url = sync.url.trimmed().remove(trailingSlashes);
    QUrl canonicalUrl(url); // The command "svn info" prints a URL in this form.
    if (canonicalUrl.port() == defaultPorts.value(canonicalUrl.scheme()))
        canonicalUrl.setPort(-1);
    return shellAssignment("svn_url"_L1, url) +
           shellAssignment("canonical_svn_url"_L1, canonicalUrl.toString(QUrl::FullyEncoded)) +
           shellFlagAssignment("appends_tenant"_L1, sync.appendTenantId);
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

/// Returns the table of keep.sh, which is empty if the node keeps no secret.
QString keptValuesTable(const ProductProfile &profile, const ChangeSet &changes)
{
    QMap<QString, QStringList> namesBySecretAndPath;
    for (const FileEditRules &file : profile.files) {
        for (const EditRule &rule : file.edits) {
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
    return rows.join(u'\n');
}

/// Returns the text by which a backup records the node that has written it.
QString nodeIdentity(const ClusterPlan &plan, const NodePlan &node)
{
    return u"%1\t%2\t%3"_s.arg(plan.cluster.domain, node.ip, node.home);
}

QString jarFolderVariable(const ProductProfile &profile)
{
    return shellAssignment("jar_folders"_L1,
                           profile.driverFolder + u'\n' + profile.osgiBundleFolder);
}

/// Generates the shell function that lists the jars which the node needs, and which `changes` do
/// not bring (facts: databases, drivers; subversion, client libraries).
QString missingJarsShellFunction(const ProductProfile &profile, const ClusterPlan &plan,
                                 const ChangeSet &changes)
{
    QStringList names;
    for (const FileChange &file : changes.files)
        names.append(file.path.section(u'/', -1));
    QStringList rows;
    const auto addRow = [&rows](const QString &pattern, const QString &name,
                                const QString &folder) {
        rows.append(shellQuoted(pattern) + u' ' + shellQuoted(name) + u' ' + shellQuoted(folder));
    };
    const QStringList drivers = missingDriverNames(plan, names);
    for (const DatabaseType &type : databaseTypes()) {
        if (drivers.contains(type.driverDisplayName))
            addRow(u'^' + driverJarPattern(type), type.driverDisplayName, profile.driverFolder);
    }
    const auto addSvnRow = [&](const QString &word, const QString &name, const QString &folder) {
        if (plan.deploymentSync.kind == DeploymentSyncKind::Svn && names.filter(word).isEmpty())
            addRow(word, name, folder);
    };
    addSvnRow(u"svnkit"_s, kSvnKitBundleJar.name, profile.osgiBundleFolder);
    addSvnRow(u"trilead"_s, kTrileadSshJar.name, profile.driverFolder);
    return generateShellForEachFunction("each_missing_jar"_L1, "PATTERN NAME FOLDER"_L1, rows);
}

/// Generates the shell function with which a bundle finds the drivers that its sender could not
/// see.
QString driverListShellFunction(const ClusterPlan &plan, const ChangeSet &changes)
{
    QStringList rows;
    for (const DatabaseType &type : databaseTypes()) {
        if (const QString path = changes.drivers.pathByType.value(type.name); !path.isEmpty())
            rows.append(
                u"%1 %2 %3 %4"_s.arg(chosenDriver(plan, type).isEmpty() ? u"spare"_s : u"chosen"_s,
                                     shellQuoted(driverJarPattern(type)), shellQuoted(path),
                                     shellQuoted(generatedBundleName(path))));
    }
    return generateShellForEachFunction("each_driver"_L1, "KIND PATTERN PATH BUNDLE"_L1, rows);
}

} // namespace

NodeScripts::NodeScripts(const ProductProfile &profile, const ClusterPlan &plan)
    : m_profile(profile),
      m_plan(plan),
      m_ports(plan, &profile),
      m_serviceEndpoints(externalServiceEndpoints(profile, plan)),
      m_nodeList(nodeListShellVariable(plan)),
      m_hostsLines(QString::fromUtf8(hostsFileLines(plan)).trimmed()),
      m_storedPlan(planToJson(planToStore(plan)))
{
    for (const QList<NodePlan> &group : startOrder(plan))
        m_firstNodesInStartOrder += group;
    m_firstNodesInStartOrder = m_firstNodesInStartOrder.mid(0, kMaxEarlierNodesToWaitFor + 1);
}

QMap<QString, QByteArray> NodeScripts::bundleFiles(const NodePlan &node,
                                                   const ChangeSet &changes) const
{
    QString names = kInstallParts + kUndoParts + kStartParts + kCheckParts +
                    u" bundle originals otherhome merge databases restart status"_s;
    if (!keptValuesTable(m_profile, changes).isEmpty())
        names += u" keep"_s;
    const QStringList parts = partsOfNode(node, names);
    QMap<QString, QByteArray> files{{u"node.sh"_s, entryPoint(node, changes, parts)},
                                    {kStoredPlanName, m_storedPlan}};
    for (const QString &part : parts)
        files.insert(part + u".sh"_s, shellFile(part));
    return files;
}

QByteArray NodeScripts::taskScript(const NodePlan &node, const ChangeSet &changes,
                                   const ScriptTask &task) const
{
    const QStringList parts = partsOfNode(node, partsForTask(task) + u" deployment"_s);
    return entryPoint(node, changes, parts) + concatenateShellFiles(parts);
}

QByteArray NodeScripts::changeToSend(const NodePlan &node, const ChangeSet &changes,
                                     const QMap<QString, QByteArray> &documents) const
{
    QByteArray bytes;
    const auto append = [&bytes](const QByteArray &content) {
        bytes += QByteArray::number(content.size()) + '\n' + content;
    };
    append(m_storedPlan);
    for (const FileChange &file : changes.files)
        append(file.after);
    ChangeSet noChanges;
    noChanges.areRolesSetInStartScript = changes.areRolesSetInStartScript;
    QMap<QString, QByteArray> script = bundleFiles(node, noChanges);
    script.remove(kStoredPlanName);
    for (const auto &[path, content] : documents.asKeyValueRange())
        script.insert(u"documents/"_s + path, content);
    return bytes + tarArchiveOf(script);
}

QMap<QString, QByteArray> NodeScripts::firstBackupRecords(const NodePlan &node,
                                                          const ChangeSet &changes) const
{
    QString list;
    for (const QString &row : fileHashTableText(changes.files).split(u'\n', Qt::SkipEmptyParts))
        list += row.section(u' ', 1) + u'\n';
    const QString record = u"own=%1\nnode=%2\nstart=%3\nroles=%4\n"_s.arg(
        nodeIdentity(m_plan, node), node.id,
        startCommandLine(m_profile, node, changes.areRolesSetInStartScript),
        roleNames(node.roles).join(u' '));
    return {{u"list"_s, list.toUtf8()},
            {u"deployment"_s, record.toUtf8()},
            {u"plan.dasplan"_s, m_storedPlan}};
}

QByteArray NodeScripts::portGuardScript(const NodePlan &node) const
{
    if (!m_plan.cluster.closesEventPorts || eventPorts(node).isEmpty())
        return {};
    // print_port_guard in resources/node/portguard.sh prints the same lines.
    const QByteArray code = concatenateShellFiles(partsOfNode(node, kHostParts));
    const qsizetype begin = code.indexOf("# The unit's copy of the script begins here");
    const qsizetype end = code.indexOf('\n', code.indexOf("# The unit's copy of the script ends"));
    return portGuardSettings(node).toUtf8() + '\n' + code.sliced(begin, end - begin) +
           "\nrun_port_guard \"$@\"\n";
}

/// Returns the files that every command needs, and those of `names` that concern `node`. `names`
/// has a space before each name.
QStringList NodeScripts::partsOfNode(const NodePlan &node, const QString &names) const
{
    QStringList wanted = (kBaseParts + names).split(u' ');
    if (eventPorts(node).isEmpty())
        wanted.removeIf([](const QString &name) {
            return name == "events"_L1 || name == "portguard"_L1 || name == "standby"_L1;
        });
    if (m_plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        wanted.removeIf(
            [](const QString &name) { return name == "subversion"_L1 || name == "firstsync"_L1; });
    QStringList parts = kAllParts;
    parts.removeIf([&wanted](const QString &name) { return !wanted.contains(name); });
    return parts;
}

/// Returns the file node.sh, with the settings that `parts` need.
QByteArray NodeScripts::entryPoint(const NodePlan &node, const ChangeSet &changes,
                                   const QStringList &parts) const
{
    constexpr qsizetype kNamesPerLine = 10;
    QStringList lines;
    for (qsizetype i = 0; i < parts.size(); i += kNamesPerLine)
        lines.append(parts.mid(i, kNamesPerLine).join(u".sh "_s) + u".sh"_s);
    QString settings = shellAssignment("parts"_L1, lines.join(u'\n')) + nodeSettings(node, changes);
    for (const QString &part : parts) {
        if (const QString own = hostSettings(part, node) + changeSettings(part, node, changes);
            !own.isEmpty())
            settings += u"\n# The settings of %1.sh\n"_s.arg(part) + own;
    }
    return shellFile(u"node"_s).replace("# @SETTINGS@\n", settings.toUtf8());
}

/// Returns the settings that every command needs.
QString NodeScripts::nodeSettings(const NodePlan &node, const ChangeSet &changes) const
{
    return shellAssignment("node"_L1, node.id) + shellAssignment("address"_L1, node.ip) +
           shellAssignment("plan_home"_L1, node.home) +
           shellAssignment("domain"_L1, m_plan.cluster.domain) +
           shellAssignment("identity"_L1, nodeIdentity(m_plan, node)) +
           shellAssignment("roles"_L1, roleNames(node.roles).join(u' ')) +
           shellAssignment("start_command"_L1,
                           startCommandLine(m_profile, node, changes.areRolesSetInStartScript)) +
           shellAssignment("plan_timeout"_L1, QString::number(m_plan.ssh.timeoutSeconds)) +
           shellAssignment("version_line"_L1, m_profile.versionLine) +
           shellAssignment("launcher"_L1, m_profile.launcher) + serverPathVariables(m_profile) +
           shellAssignment("index_id_files"_L1, m_profile.traits.indexNodeIdPaths.join(u'\n')) +
           m_nodeList + symlinkListShellFunction(m_plan, node);
}

/// Returns the settings of `part` that describe the host and the server of `node`.
QString NodeScripts::hostSettings(const QString &part, const NodePlan &node) const
{
    if (part == "otherhome"_L1)
        return shellAssignment("cluster_port"_L1, QString::number(node.port));
    if (part == "events"_L1)
        return eventPortVariables(node) +
               shellFlagAssignment("plan_closes_event_ports"_L1, m_plan.cluster.closesEventPorts);
    if (part == "portguard"_L1)
        return shellAssignment("port_guard_settings"_L1, portGuardSettings(node));
    if (part == "java"_L1)
        return shellAssignment("plan_java_home"_L1,
                               node.javaHome.isEmpty() ? m_plan.cluster.javaHome : node.javaHome) +
               shellAssignment("java_versions"_L1,
                               m_profile.traits.needsJava8 ? u"1.8"_s : u"1.7 1.8"_s);
    if (part == "hosts"_L1)
        return shellAssignment("hosts_lines"_L1, m_hostsLines) +
               shellFlagAssignment("has_second_address"_L1, mayListenOnOtherAddress(node)) +
               shellAssignment("second_address"_L1, secondAddress(node));
    if (part == "service"_L1)
        return shellAssignment("service"_L1, serviceName(node)) +
               shellAssignment("product"_L1, m_profile.title);
    if (part == "subversion"_L1)
        return subversionShellVariables(m_plan.deploymentSync);
    if (part == "start"_L1)
        return shellAssignment("earlier_members"_L1, earlierMembers(node).join(u'\n'));
    if (part == "partners"_L1)
        return shellAssignment("roleless_command"_L1,
                               startCommandLine(m_profile, NodePlan(), false));
    if (part == "check"_L1)
        return shellAssignment("heap"_L1, QString::number(heapSizeInMegabytes(
                                              node.heapSize.isEmpty() ? m_profile.traits.heapSize
                                                                      : node.heapSize))) +
               shellAssignment("working_megabytes"_L1,
                               QString::number(workingSpaceMegabytes(m_plan, node))) +
               shellFlagAssignment("mounts_registry"_L1, m_plan.databases.registry.isPlanned());
    if (part == "networkcheck"_L1)
        return shellFlagAssignment("runs_spark"_L1, runsSparkWorker(m_plan, node)) +
               portListShellFunctions(node);
    return {};
}

/// Returns the settings of `part` that describe the files of `node` and their `changes`.
QString NodeScripts::changeSettings(const QString &part, const NodePlan &node,
                                    const ChangeSet &changes) const
{
    if (part == "databases"_L1)
        return shellAssignment("planned_databases"_L1, plannedDatabaseTable(m_plan, node));
    if (part == "change"_L1)
        return shellAssignment("changed_files"_L1, fileHashTableText(changes.files));
    if (part == "bundle"_L1)
        return generateShellForEachFunction("each_with_passwords"_L1, "PATH LINES SHA256"_L1,
                                            fileHashesIgnoringPasswords(changes.files)) +
               (changes.startsFromCopy
                    ? shellFlagAssignment("starts_from_copy"_L1, true) +
                          shellAssignment("unchanged_files"_L1,
                                          unchangedFilesTableText(changes.unchangedFiles))
                    : QString()) +
               jarFolderVariable(m_profile) + missingJarsShellFunction(m_profile, m_plan, changes) +
               driverListShellFunction(m_plan, changes);
    if (part == "keep"_L1)
        return shellAssignment("kept_values"_L1, keptValuesTable(m_profile, changes));
    if (part == "inspect"_L1)
        return jarFolderVariable(m_profile) +
               shellAssignment("status_files"_L1,
                               pathsChangedByDeployment(m_profile, m_plan).join(u'\n'));
    return {};
}

/// Returns "ADDRESS PORT ID" for the first nodes of the start order, unless `node` starts first.
QStringList NodeScripts::earlierMembers(const NodePlan &node) const
{
    QStringList members;
    for (const NodePlan &other : m_firstNodesInStartOrder) {
        if (other.id != node.id && node.id != m_firstNodesInStartOrder.first().id)
            members.append(other.ip + u' ' + QString::number(other.port) + u' ' + other.id);
    }
    return members.mid(0, kMaxEarlierNodesToWaitFor);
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

QString NodeScripts::portGuardSettings(const NodePlan &node) const
{
    return kScriptHeader +
           u"# Written by DAS Setup. It closes the event ports while the server starts.\n"_s +
           eventPortVariables(node) +
           shellAssignment("timeout"_L1, QString::number(m_plan.ssh.timeoutSeconds)) +
           serverPathVariables(m_profile);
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

QByteArray readScript(const QList<ProductProfile> &profiles, const FileSelection &selection)
{
    return (kScriptHeader + readScriptSettings(profiles, selection)).toUtf8() +
           concatenateShellFiles({u"output"_s, u"owner"_s, u"read"_s}) + "\nrun_read \"$@\"\n";
}

} // namespace das
