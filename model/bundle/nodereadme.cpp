#include "bundle/nodereadme.h"

#include "bundle/databasesql.h"
#include "bundle/nodebundles.h"
#include "bundle/runbooksteps.h"
#include "bundle/vaultsteps.h"
#include "node/previoushome.h"
#include "plan/databaseservers.h"
#include "profile/ports.h"
#include "profile/startline.h"
#include "support/shellquote.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include <utility>

namespace das {

namespace {

constexpr qsizetype kReadmeLineWidth = 100;
constexpr qsizetype kMaxListedNodes = 8;

/// Returns true if the character at `index` is a space that can become a line break without
/// changing the meaning of the Markdown. The next line must not look like a list or a code fence.
bool isBreakableSpace(const QString &text, qsizetype index)
{
    static const QRegularExpression plainTextLineStartRegex(u"^(\\p{L}|`[^`]|\\d+,)"_s);
    return text[index] == u' ' && index > 1 && text[index - 1] != u' ' &&
           text[index - 1] != u'\\' && text.mid(index + 1).contains(plainTextLineStartRegex);
}

/// Wraps a paragraph or a list item, and ends it with a line break. Inline code is not wrapped.
QString wrapMarkdown(const QString &text)
{
    const QString lineBreak = text.startsWith("- "_L1) ? u"\n  "_s : u"\n"_s;
    QString wrappedText = text;
    qsizetype lineStart = 0;
    qsizetype lastBreakableSpaceIndex = 0;
    bool isInsideInlineCode = false;
    for (qsizetype index = 0; index < wrappedText.size(); ++index) {
        isInsideInlineCode = isInsideInlineCode != (wrappedText[index] == u'`');
        if (!isInsideInlineCode && isBreakableSpace(wrappedText, index))
            lastBreakableSpaceIndex = index;
        if (index - lineStart >= kReadmeLineWidth && lastBreakableSpaceIndex > lineStart) {
            wrappedText.replace(lastBreakableSpaceIndex, 1, lineBreak);
            lineStart = lastBreakableSpaceIndex + 1;
            index += lineBreak.size() - 1;
        }
    }
    return wrappedText + u'\n';
}

QString markdownCodeList(QStringList names)
{
    for (QString &name : names)
        name = markdownInlineCode(name);
    return names.join(u", "_s);
}

QString abbreviatedNodeListMarkdown(const QStringList &ids)
{
    return markdownCodeList(ids.mid(0, kMaxListedNodes)) +
           (ids.size() > kMaxListedNodes ? u" and %1 more"_s.arg(ids.size() - kMaxListedNodes)
                                         : QString());
}

QString readmeIntroduction(const ProductProfile &profile, const ClusterPlan &plan,
                           const NodePlan &node)
{
    const QStringList roles = roleNames(node.roles);
    return u"# %1\n\n"_s.arg(escapedMarkdown(node.id)) +
           wrapMarkdown(u"This bundle sets up %1 on %2 (%3) for the cluster %4. It contains "
                        "**passwords**: keep it private, and delete it once the "
                        "node runs."_s.arg(profile.title, escapedMarkdown(node.ip),
                                           roles.isEmpty() ? u"no role"_s : roles.join(u", "_s),
                                           markdownInlineCode(plan.cluster.domain)));
}

QString requiredDatabasesMarkdown(const ClusterPlan &plan, const NodePlan &node)
{
    ClusterPlan singleNodePlan = plan;
    singleNodePlan.nodes = {node};
    QStringList names;
    for (const PlannedDatabase &database : plannedDatabases(singleNodePlan))
        names.append(database.name);
    names.removeDuplicates();
    QString text;
    if (!names.isEmpty())
        text +=
            u" These databases must exist, with their tables: %1."_s.arg(markdownCodeList(names));
    if (plan.eventStore.kind == EventStoreKind::HBase)
        text += u" HBase must be running."_s;
    return text.isEmpty() ? text : wrapMarkdown(u'-' + text);
}

/// Returns a Markdown list item that tells the administrator which nodes must be started before
/// `node`, and which together with it.
QString startOrderListItem(const ClusterPlan &plan, const NodePlan &node)
{
    QStringList nodeIdsStartedEarlier;
    QStringList group;
    for (const QList<NodePlan> &nodes : startOrder(plan)) {
        nodeIdsStartedEarlier += std::exchange(group, {});
        for (const NodePlan &member : nodes)
            group.append(member.id);
        if (group.contains(node.id))
            break;
    }
    const QString first = group.value(0);
    group.removeAll(node.id);
    QString text;
    if (!nodeIdsStartedEarlier.isEmpty()) {
        text = u"These nodes must be running first: %1."_s.arg(
            abbreviatedNodeListMarkdown(nodeIdsStartedEarlier));
        if (!group.isEmpty())
            text += u" Start this node together with %1."_s.arg(abbreviatedNodeListMarkdown(group));
    } else if (group.isEmpty()) {
        text = u"This node starts first."_s;
    } else if (first == node.id) {
        text =
            u"This node starts first. Start %1 right after it, while it is still starting."_s.arg(
                abbreviatedNodeListMarkdown(group));
    } else {
        text =
            u"%1 starts first. Start this node right after it, while it is still starting."_s.arg(
                markdownInlineCode(first));
    }
    const QString committer = firstCommitterId(plan);
    const bool differsInNewCluster = !committer.isEmpty() && plan.nodes.size() > 1 &&
                                     (committer == node.id || nodeIdsStartedEarlier.isEmpty());
    return wrapMarkdown((differsInNewCluster ? u"- At later starts: "_s : u"- "_s) + text);
}

/// Returns the list item about the start order of a new cluster, or an empty string if the plan
/// does not use Subversion (facts: subversion, first commit).
QString firstCommitListItem(const ClusterPlan &plan, const NodePlan &node)
{
    const QString committer = firstCommitterId(plan);
    if (committer.isEmpty() || plan.nodes.size() < 2)
        return {};
    return wrapMarkdown(
        committer == node.id
            ? u"- In a new cluster, start this node alone, and the others only after `node.sh "
              "start` has ended. It waits for the first commit to Subversion, which can take "
              "minutes."_s
            : u"- In a new cluster, first wait until `node.sh start` has ended on %1, which makes "
              "the first commit to Subversion. Otherwise this node gets no applications."_s.arg(
                  markdownInlineCode(committer)));
}

/// Returns the README text about jars that the administrator must add by hand, because the plan has
/// no file for them.
QString missingJarsInstructions(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList hints;
    for (const DatabaseConnection &connection : plan.connections) {
        if (connection.driverJar.isEmpty())
            hints.append(wrapMarkdown(u"- Copy %3 to `%1`. Its driver class must be %2.%4"_s.arg(
                profile.driverFolder, markdownInlineCode(connection.driverClass),
                jdbcDriverDisplayName(plan, connection),
                requiredJdbcDriverType(plan, connection) == connection.type
                    ? QString(connection.type->driverVersionAdvice)
                    : QString())));
    }
    hints.removeDuplicates();
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn &&
        plan.deploymentSync.clientJars.isEmpty())
        hints.append(wrapMarkdown(u"- Copy `svnkit-all-1.8.7.wso2v1.jar` to `%1`, and "
                                  "`trilead-ssh2-1.0.0-build215.jar` to `%2`."_s.arg(
                                      profile.osgiBundleFolder, profile.driverFolder)));
    return hints.join(QString());
}

QString networkRequirementsText(const ProductProfile &profile, const ClusterPlan &plan,
                                const NodePlan &node, bool hasHostNames)
{
    QStringList ports;
    for (const EffectivePort &port : portsToOpen(profile, plan, node))
        ports.append(QString::number(port.number));
    ports.removeDuplicates();
    return wrapMarkdown(u"- Open the ports %1."_s.arg(ports.join(u", "_s))) +
           (hasHostNames ? u"- Add the lines of `das-setup/hosts` to `/etc/hosts`, or the names "
                           "to DNS.\n"_s
                         : QString());
}

/// Returns the README note on how to disable WSO2's Machine Learner component by editing the start
/// script. A command line option does not suffice, because the script's "start" command appends its
/// own -DdisableMl=false (facts: launcher, flags).
QString disableMachineLearnerNote(const ProductProfile &profile, const NodePlan &node)
{
    if (!javaPropertiesForRoles(profile, node.roles).contains(u"disableMl"_s))
        return {};
    return wrapMarkdown(u"- To turn the machine learner off, change `NODE_PARAMS` in `%1`."_s.arg(
        profile.launcher));
}

QString beforeFirstStartSection(const ProductProfile &profile, const ClusterPlan &plan,
                                const NodePlan &node, const ChangeSet &changes, bool hasHostNames)
{
    QString text = u"\n## Before the first start\n\n"_s + requiredDatabasesMarkdown(plan, node) +
                   firstCommitListItem(plan, node) + startOrderListItem(plan, node) +
                   networkRequirementsText(profile, plan, node, hasHostNames);
    if (!changes.startsFromSnapshot && changes.peerId.isEmpty())
        text += missingJarsInstructions(profile, plan);
    if (!sparkSymlinkCommands(profile, plan, node).isEmpty())
        text += u"- Spark needs symbolic links. `node.sh check` shows how to create the missing "
                "ones.\n"_s;
    text += disableMachineLearnerNote(profile, node);
    for (const QString &note : changes.notes)
        text += wrapMarkdown(u"- Note: "_s + escapedMarkdown(note));
    return text;
}

/// Returns the shell commands that unzip a bundle with the whole product pack, so that it becomes
/// the installation folder of `node`.
QString unzipCommands(const NodePlan &node, const QString &topFolder)
{
    const QString zip = shellQuoted(node.id + u".zip"_s);
    if (topFolder.isEmpty())
        return u"umask 077; mkdir -p %2 && unzip %1 -d %2\n"_s.arg(
            zip, shellQuotedInstallationFolder(node));
    if (node.home.isEmpty())
        return u"umask 077; unzip %1\nDAS_HOME=$PWD/%2\n"_s.arg(zip, shellQuoted(topFolder));
    const QFileInfo home(QDir::cleanPath(node.home));
    const QString unzipCommand =
        u"umask 077; mkdir -p %2 && unzip %1 -d %2\n"_s.arg(zip, shellQuoted(home.path()));
    if (home.fileName() == topFolder)
        return unzipCommand;
    return unzipCommand + u"mv %1 %2\n"_s.arg(shellQuoted(home.path() + u'/' + topFolder),
                                              shellQuoted(home.filePath()));
}

/// Returns a shell line for the README, of the form "sh das-setup/node.sh COMMAND  # COMMENT".
QString nodeScriptCommandWithComment(const NodePlan &node, const QString &command,
                                     const QString &comment)
{
    return u"sh das-setup/node.sh %1  # %2\n"_s.arg(
        (command + homeFolderArgument(node)).leftJustified(7 + homeFolderArgument(node).size()),
        comment);
}

QString productUpdateInstructions(const NodePlan &node, const FolderMove &move)
{
    return u"\n## Update\n\n"_s +
           wrapMarkdown(u"Unpack the updated product pack as %2 for the server's user, but do not "
                        "start it. It gets the settings, node ID, index and applications of %1, "
                        "which remains for `undo`. Update one node at a time. Run as the "
                        "server's user, or as root if a service or a symbolic link must change "
                        "too:"_s.arg(markdownInlineCode(move.from), markdownInlineCode(move.to))) +
           u"\n```sh\numask 077; unzip -q %1 -d %2 && cd %2\n"_s.arg(
               shellQuoted(node.id + u".zip"_s), shellQuoted(node.id)) +
           nodeScriptCommandWithComment(node, u"check"_s, u"checks whether this host is ready"_s) +
           nodeScriptCommandWithComment(
               node, u"restart --install"_s,
               u"stops the server, moves the node, and starts it again"_s) +
           u"```\n"_s;
}

QString installationInstructions(const NodePlan &node, const ChangeSet &changes,
                                 const std::optional<QString> &topFolder)
{
    if (const std::optional<FolderMove> move = plannedFolderMove(node))
        return productUpdateInstructions(node, *move);
    const QString folder = node.home.isEmpty() ? u"`$DAS_HOME`"_s : markdownInlineCode(node.home);
    QString preparationStepText =
        u"Unpack the product pack as %1, but do not start it."_s.arg(folder);
    if (topFolder)
        preparationStepText =
            u"The bundle contains the whole product. %1 must not exist yet."_s.arg(folder);
    else if (changes.startsFromSnapshot)
        preparationStepText =
            u"The bundle changes the files in %1, and keeps their other passwords."_s.arg(folder);
    QString text = u"\n## Install and start\n\n"_s +
                   wrapMarkdown(preparationStepText + u" Run as the server's user:"_s) +
                   u"\n```sh\n"_s;
    text += topFolder ? unzipCommands(node, *topFolder) +
                            u"cd %1\n"_s.arg(shellQuotedInstallationFolder(node))
                      : u"umask 077; unzip -q %1 -d %2 && cd %2\n"_s.arg(
                            shellQuoted(node.id + u".zip"_s), shellQuoted(node.id));
    text += nodeScriptCommandWithComment(node, u"check"_s, u"checks whether this host is ready"_s);
    if (!topFolder)
        text += nodeScriptCommandWithComment(
            node, u"install"_s, u"lists the changes, then installs them with a backup"_s);
    return text +
           nodeScriptCommandWithComment(node, u"start"_s,
                                        u"starts the server, and waits until it has started"_s) +
           u"```\n"_s;
}

QString secureVaultInstructions(const ProductProfile &profile, const ClusterPlan &plan,
                                const NodePlan &node)
{
    if (!plan.cluster.usesSecureVault)
        return {};
    return u'\n' +
           wrapMarkdown(
               u"**Secure Vault:** after `install` and before `start`, encrypt the passwords as "
               "below. Each start needs the keystore password in the file `password-tmp` in that "
               "folder. The server deletes the file. For a service, name it `password-persist`. "
               "Afterwards, `undo` needs `--force`."_s) +
           u"\n```sh\n(%1)\n```\n"_s.arg(
               cipherToolCommand(profile, shellQuotedInstallationFolder(node)));
}

QString serverManagementSection(const ProductProfile &profile, const NodePlan &node,
                                bool isWholePack)
{
    const QString undoInstructions =
        isWholePack ? u"To undo the installation, stop the server and delete the folder."_s
                    : u"After `stop`, `undo` restores the previous files."_s;
    return u"\n"
           "## Manage the server\n\n"_s +
           wrapMarkdown(u"In the installation folder, run `sh das-setup/node.sh` with `status`, "
                        "`stop` or `restart`. %1 The log is `%2`."_s.arg(undoInstructions,
                                                                         logFile(profile))) +
           wrapMarkdown(u"To start the server at boot, run this next to the zip. As root, use "
                        "only a copy that root unzipped:"_s) +
           u"\n```sh\n%1\n```\n"_s.arg(systemdSetupCommands(node));
}

} // namespace

QString nodeReadme(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                   const ChangeSet &changes, const QByteArray &hosts,
                   const std::optional<QString> &topFolder)
{
    return readmeIntroduction(profile, plan, node) +
           beforeFirstStartSection(profile, plan, node, changes, !hosts.isEmpty()) +
           installationInstructions(node, changes, topFolder) +
           secureVaultInstructions(profile, plan, node) +
           serverManagementSection(profile, node, topFolder.has_value());
}

} // namespace das
