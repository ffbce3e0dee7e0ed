#include "bundle/rootfiles.h"

#include "bundle/documenttemplate.h"
#include "bundle/nodebundles.h"
#include "plan/sparklinks.h"
#include "profile/startline.h"
#include "support/shellquote.h"

namespace das {

namespace {

/// Escapes `text` for a quoted argument of a command in a systemd unit.
QString escapedUnitArgument(QString text)
{
    return text.replace(u'%', u"%%"_s)
        .replace(u'\\', u"\\\\"_s)
        .replace(u'"', u"\\\""_s)
        .replace(u'$', u"$$"_s);
}

QByteArray systemdUnit(const ProductProfile &profile, const NodePlan &node,
                       const ChangeSet &changes, bool hasPortGuard)
{
    return renderDocument(
        u"node.service"_s,
        {{u"service"_s, serviceName(node)},
         {u"node"_s, QString(node.id).replace(u'%', u"%%"_s)},
         {u"product"_s, profile.title},
         {u"home"_s, node.home.isEmpty() ? u"@DAS_HOME@"_s : escapedUnitArgument(node.home)},
         {u"serverFolder"_s, profile.analyticsFolder()},
         {u"launcher"_s, profile.launcher},
         {u"options"_s, launcherOptions(profile, node, changes.areRolesSetInStartScript)},
         {u"sparkAddress"_s, sparkBindAddress(profile, node)},
         {u"hasPortGuard"_s, hasPortGuard}});
}

/// Returns `lines` between the markers by which resources/node/hosts.sh finds a node's lines.
QByteArray hostsFileBlock(const QString &lines, const NodePlan &node)
{
    if (lines.isEmpty())
        return {};
    if (node.home.isEmpty())
        return lines.toUtf8() + '\n';
    return u"# BEGIN das-setup %1\n%2\n# END das-setup %1\n"_s.arg(node.home, lines).toUtf8();
}

} // namespace

QMap<QString, QByteArray> filesForRoot(const NodeScripts &scripts, const NodePlan &node,
                                       const ChangeSet &changes)
{
    const QByteArray portGuard = scripts.portGuardScript(node);
    QMap<QString, QByteArray> files{
        {u"hosts"_s, hostsFileBlock(scripts.hostsLines(), node)},
        {serviceName(node) + u".service"_s,
         systemdUnit(scripts.profile(), node, changes, !portGuard.isEmpty())}};
    if (!portGuard.isEmpty())
        files.insert(serviceName(node) + u".ports.sh"_s, portGuard);
    return files;
}

QStringList sparkSymlinkCommands(const ProductProfile &profile, const ClusterPlan &plan,
                                 const NodePlan &node)
{
    // If the link's path is an existing folder, -T makes ln fail instead of creating the link
    // inside that folder.
    QStringList commands;
    if (node.roles.testFlag(Role::Analyzer) && !sparkLinkPath(plan).isEmpty()) {
        const QString folder = profile.analyticsFolder();
        commands.append(u"ln -sT %1 %2"_s.arg(shellQuotedInstallationFolder(node) +
                                                  (folder.isEmpty() ? QString() : u'/' + folder),
                                              shellQuoted(plan.spark.symbolicLink)));
    }
    for (const QString &home : symlinkPathsForSpark(plan, node))
        commands.append(u"link=%1; mkdir -p \"${link%/*}/\" && ln -sT %2 \"$link\""_s.arg(
            shellQuoted(home), shellQuotedInstallationFolder(node)));
    return commands;
}

} // namespace das
