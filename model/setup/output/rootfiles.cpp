#include "setup/output/rootfiles.h"

#include "base/profile/startline.h"
#include "base/support/shellquote.h"
#include "setup/output/documenttemplate.h"
#include "setup/output/nodebundles.h"
#include "setup/output/portguard.h"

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

QByteArray systemdUnit(const NodeNeeds &needs, const NodePlan &node, const ChangeSet &changes)
{
    const ProductProfile &profile = needs.profile();
    return renderDocument(
        u"node.service"_s,
        {{u"service"_s, serviceName(node)},
         {u"node"_s, QString(node.id).replace(u'%', u"%%"_s)},
         {u"product"_s, profile.title},
         {u"home"_s, node.home.isEmpty() ? u"@DAS_HOME@"_s : escapedUnitArgument(node.home)},
         {u"homePath"_s,
          node.home.isEmpty() ? u"@DAS_HOME@"_s : QString(node.home).replace(u'%', u"%%"_s)},
         {u"serverFolder"_s, profile.analyticsFolder()},
         {u"umask"_s, needs.umask()},
         {u"hasPortGuard"_s, needs.hasPortGuard(node)},
         {u"launcher"_s, profile.launcher},
         {u"options"_s, launcherOptions(profile, node, changes.areRolesSetInStartScript)},
         {u"sparkAddress"_s, sparkBindAddress(profile, node)}});
}

/// Returns `lines` between the markers by which a later deployment finds a node's lines.
QByteArray hostsFileBlock(const QString &lines, const NodePlan &node)
{
    if (lines.isEmpty())
        return {};
    if (node.home.isEmpty())
        return lines.toUtf8() + '\n';
    return u"# BEGIN das-setup %1\n%2\n# END das-setup %1\n"_s.arg(node.home, lines).toUtf8();
}

} // namespace

QMap<QString, QByteArray> filesForRoot(const NodeNeeds &needs, const NodePlan &node,
                                       const ChangeSet &changes)
{
    QMap<QString, QByteArray> files{
        {u"hosts"_s, hostsFileBlock(needs.hostsLines(), node)},
        {serviceName(node) + u".service"_s, systemdUnit(needs, node, changes)}};
    if (needs.hasPortGuard(node))
        files.insert(serviceName(node) + u".ports.sh"_s, portGuardScript(needs, node));
    return files;
}

QStringList sparkSymlinkCommands(const NodeNeeds &needs, const NodePlan &node)
{
    const QString serverFolder = needs.profile().analyticsFolder();
    QMap<QString, QStringList> pathsByTarget;
    for (const SparkLink &link : needs.sparkLinks(node)) {
        QString target = kHomeVariable;
        if (link.leadsToServer && !serverFolder.isEmpty())
            target += u'/' + serverFolder;
        pathsByTarget[target].append(shellQuoted(link.path));
    }
    // If the link's path is an existing folder, -T makes ln fail instead of creating the link
    // inside that folder.
    QStringList commands;
    for (const auto &[target, paths] : pathsByTarget.asKeyValueRange())
        commands.append(uR"(for link in %1; do [ "$link" -ef %2 ] || )"
                        R"({ mkdir -p "${link%/*}/" && ln -sT %2 "$link"; }; done)"_s.arg(
                            paths.join(u' '), target));
    return commands;
}

} // namespace das
