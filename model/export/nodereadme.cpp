#include "export/nodereadme.h"

#include "export/nodefiles.h"
#include "export/nodescripts.h"
#include "export/runbooksteps.h"
#include "export/vaultsteps.h"
#include "plan/databaseservers.h"
#include "profile/ports.h"
#include "profile/startline.h"
#include "support/shellquote.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxHosts = 50; ///< more are not read, but copied from their file

QString rolesText(const NodePlan &node)
{
    const QStringList names = roleNames(node.roles);
    return names.isEmpty() ? u"no role"_s : names.join(u", "_s);
}

QString introduction(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                     const NodeChanges &changes, bool isWholePack)
{
    const QString content =
        (isWholePack ? u"It contains the whole product pack, %2, with %1 changed files"_s
                     : u"It contains %1 changed files of %2"_s)
            .arg(QString::number(changes.files.size()), profile.title);
    QString text =
        u"# %1\n\n"
        "Installs %2 (%3) of the cluster %4. %5. For the whole cluster, see `RUNBOOK.md`.\n\n"
        "**This bundle contains passwords.** Keep it private, and delete it when the node "
        "runs.\n\n"_s.arg(markdownText(node.id), markdownText(node.ip), rolesText(node),
                          markdownCode(plan.cluster.domain), content);
    for (const FileChange &file : changes.files) {
        const QString what = file.isBinary              ? u"copied"_s
                             : file.changes.isEmpty()   ? u"changed"_s
                             : file.changes.size() == 1 ? u"1 value"_s
                                                        : u"%1 values"_s.arg(file.changes.size());
        text += u"- %1: %2\n"_s.arg(markdownCode(file.path), what);
    }
    for (const QString &note : changes.notes)
        text += u"- Note: %1\n"_s.arg(markdownText(note));
    return text;
}

QString applySteps(const NodePlan &node, bool isFromSnapshot)
{
    const QString first =
        isFromSnapshot
            ? u"This bundle changes the node's own files, and keeps their other passwords. Run"_s
            : u"Unpack the product pack into the installation folder, but do not start it. Then "
              "run"_s;
    return u"\n## 1. Install the files\n\n"
           "%3, as the server's user:\n\n"
           "```sh\n"
           "bundle=$(mktemp -d)\n"
           "umask 077; unzip %1 -d \"$bundle\"\n"
           "sh \"$bundle\"/das-setup/apply.sh %2\n"
           "```\n\n"
           "`apply.sh` keeps a backup in `das-setup-backup`. If somebody edited the files, it "
           "asks for a snapshot. You can run it again at any time, also from a newer "
           "bundle.\n"_s.arg(shellQuoted(node.id + u".zip"_s), shellHome(node), first);
}

/// The shell lines that unpack a whole pack as the home of the node.
QString unpackLines(const NodePlan &node, const QString &topFolder)
{
    const QString zip = shellQuoted(node.id + u".zip"_s);
    if (topFolder.isEmpty())
        return u"umask 077; mkdir -p %2 && unzip %1 -d %2\n"_s.arg(zip, shellHome(node));
    if (node.home.isEmpty())
        return u"umask 077; unzip %1\nDAS_HOME=$PWD/%2\n"_s.arg(zip, shellQuoted(topFolder));
    const QFileInfo home(QDir::cleanPath(node.home));
    const QString unzip =
        u"umask 077; mkdir -p %2 && unzip %1 -d %2\n"_s.arg(zip, shellQuoted(home.path()));
    if (home.fileName() == topFolder)
        return unzip;
    return unzip + u"mv %1 %2\n"_s.arg(shellQuoted(home.path() + u'/' + topFolder),
                                       shellQuoted(home.filePath()));
}

QString unpackSteps(const NodePlan &node, const QString &topFolder)
{
    return u"\n## 1. Unpack\n\n"
           "Run as the server's user. The installation folder must not exist:\n\n"
           "```sh\n"
           "%1"
           "```\n\n"
           "All files are configured. `das-setup/manifest.json` lists the changed ones.\n"_s.arg(
               unpackLines(node, topFolder));
}

/// What the bundle cannot bring along because the plan does not name it.
QString jarHints(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList hints;
    for (const DatabaseConnection &connection : plan.connections) {
        if (connection.driverJar.isEmpty())
            hints.append(u"- Copy %3 to `%1`. Its driver class must be %2.%4"_s.arg(
                profile.driverFolder, markdownCode(connection.driverClass),
                driverTitle(plan, connection),
                unsupportedJdbcScheme(plan, connection).isEmpty()
                    ? QString(connection.type->driverVersionAdvice)
                    : QString()));
    }
    hints.removeDuplicates();
    if (plan.deploymentSync.kind == SyncKind::Svn && plan.deploymentSync.clientJars.isEmpty())
        hints.append(u"- Copy the SVN client libraries: `svnkit-all-1.8.7.wso2v1.jar` to `%1`, "
                     "`trilead-ssh2-1.0.0-build215.jar` to `%2`. Or create the bundles again with "
                     "`--fetch-jars`."_s.arg(profile.osgiBundleFolder, profile.driverFolder));
    if (hints.isEmpty())
        return {};
    return u"\n## Missing jars\n\n"_s + hints.join(u'\n') + u'\n';
}

QString hostsStep(const QByteArray &lines)
{
    const QString head =
        u"\n## 2. Host names\n\n"
        "This host must resolve its own name, which `uname -n` prints. If it does not, `check.sh` "
        "prints the line to add to `/etc/hosts`.\n"_s;
    if (lines.isEmpty())
        return head;
    const QString request =
        u"\nAdd the lines in `das-setup/hosts` to `/etc/hosts`, or the names to DNS"_s;
    if (lines.count('\n') > kMaxHosts)
        return head + request + u".\n"_s;
    return head + request + u":\n\n```\n"_s + QString::fromUtf8(lines) + u"```\n"_s;
}

/// In start mode the launcher's own -DdisableMl=false comes behind the caller's (facts: launcher,
/// flags).
QString machineLearnerHint(const ProductProfile &profile, const NodePlan &node)
{
    if (!startFlags(profile, node.roles).contains(u"disableMl"_s))
        return {};
    return u"\nThe launcher ignores `-DdisableMl=true` with `start`. To turn the machine learner "
           u"off, "
           "change `NODE_PARAMS` in `%1`.\n"_s.arg(profile.launcher);
}

QString vaultStep(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    if (!plan.cluster.secureVault)
        return {};
    return u"\n## Encrypt the passwords\n\n"
           "First replace the default key, as described in section 4 of `RUNBOOK.md`: a new key "
           "cannot decrypt the passwords later. Then run this before the first start:\n\n"
           "```sh\n%1\n```\n"_s.arg(cipherToolCommand(profile, shellHome(node))) +
           vaultHint(profile, plan);
}

QString startStep(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                  const NodeChanges &changes, const QString &bundle)
{
    const QString vaultHint = vaultStartHint(profile, plan);
    return u"\n## 3. Start\n\n"
           "Check whether this host is ready:\n\n"
           "```sh\nsh %5/das-setup/check.sh %2\n```\n\n"
           "Create %1the shared databases first, and start the nodes in order, as described in "
           "`RUNBOOK.md`. Start the server as the owner of the installation folder:\n\n"
           "```sh\ncd %2\n%3\n```\n\n"
           "The log is `%4`.\n"_s.arg(
               node.database.isEmpty() ? QString()
                                       : u"the database %1 and "_s.arg(markdownCode(node.database)),
               shellHome(node), startCommandLine(profile, node, changes.launcherHasRoleFlags),
               logFile(profile), bundle) +
           (vaultHint.isEmpty() ? QString() : u'\n' + vaultHint) +
           machineLearnerHint(profile, node);
}

QString rebootStep(const ClusterPlan &plan, const NodePlan &node, const QString &bundle)
{
    const QString vault = plan.cluster.secureVault
                              ? u" Save the keystore password in the file `password-persist`."_s
                              : QString();
    return u"\n## 4. Start at boot\n\n"
           "This makes the server a systemd service that runs as the owner of the installation "
           "folder. "
           "Root runs the script, so use a copy that the server's user cannot have changed:\n\n"
           "```sh\nsudo sh %1/das-setup/service.sh %2\n```\n\n"
           "From then on, use `sudo systemctl start %3` and `stop`. `journalctl -u %3` shows the "
           "launcher's output.%4 To remove the service, add `--remove`.\n"_s.arg(
               bundle, shellHome(node), serviceName(node), vault);
}

QString portsTable(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    QString table = u"\n## Ports to open\n\n"
                    "They include the port offset %1.\n\n"
                    "| port | who connects | what |\n| --- | --- | --- |\n"_s.arg(node.portOffset);
    for (const EffectivePort &port : portsToOpen(profile, plan, node))
        table +=
            u"| %1 | %2 | %3 |\n"_s.arg(QString::number(port.number), markdownText(port.peerKind),
                                        markdownText(port.description));
    return table;
}

QString sparkLinks(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                   bool isWholePack)
{
    const QStringList commands = linkCommands(profile, plan, node);
    if (commands.isEmpty())
        return {};
    const QString how =
        isWholePack ? u"Before the start, run as root:"_s
                    : u"If `apply.sh` has no permission to create the links, run as root:"_s;
    return u"\n## Symbolic links\n\n"
           "Spark uses the same paths on every analyzer. On this host they must lead to this "
           "node's installation folder. %1\n\n"
           "```sh\n%2\n```\n"_s.arg(how, commands.join(u'\n'));
}

QString undoSection(const ClusterPlan &plan, const NodePlan &node, bool isWholePack)
{
    if (isWholePack)
        return u"\n## Undo\n\n"
               "Stop the server and delete its installation folder. Databases are not deleted.\n"_s;
    return u"\n## Undo\n\n"
           "Stop the server, then run:\n\n"
           "```sh\nsh \"$bundle\"/das-setup/rollback.sh %1\n```\n\n"
           "It restores the files as they were before the last deployment. If files were edited "
           "since, it needs `--force` as first argument and keeps a copy of them. Databases are "
           "not "
           "deleted.\n"_s.arg(shellHome(node)) +
           vaultRestoreHint(plan);
}

} // namespace

QString nodeReadme(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                   const NodeChanges &changes, const QByteArray &hosts,
                   const std::optional<QString> &topFolder)
{
    const bool isWholePack = topFolder.has_value();
    const QString bundle = isWholePack ? shellHome(node) : u"\"$bundle\""_s;
    return introduction(profile, plan, node, changes, isWholePack) +
           (isWholePack ? unpackSteps(node, *topFolder)
                        : applySteps(node, changes.unchangedFiles.has_value())) +
           (changes.unchangedFiles || !node.templateNodeId.isEmpty() ? QString()
                                                                     : jarHints(profile, plan)) +
           hostsStep(hosts) + vaultStep(profile, plan, node) +
           startStep(profile, plan, node, changes, bundle) + rebootStep(plan, node, bundle) +
           portsTable(profile, plan, node) + sparkLinks(profile, plan, node, isWholePack) +
           undoSection(plan, node, isWholePack);
}

} // namespace das
