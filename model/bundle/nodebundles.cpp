#include "bundle/nodebundles.h"

#include "bundle/bundle.h"
#include "bundle/nodereadme.h"
#include "bundle/nodescript.h"
#include "plan/hostnames.h"
#include "support/languages.h"
#include "support/oneline.h"
#include "support/sha256.h"
#include "support/shellquote.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

namespace das {

namespace {

constexpr int kScriptMode = 0755;

bool looksLikeIpAddress(const QString &text)
{
    const auto isAddressCharacter = [](QChar c) {
        return c.isDigit() || c == u'.' || c == u':' || (c >= u'a' && c <= u'f') ||
               (c >= u'A' && c <= u'F');
    };
    return (text.contains(u'.') || text.contains(u':')) &&
           std::ranges::all_of(text, isAddressCharacter);
}

QByteArray manifestJson(const ProductProfile &profile, const NodePlan &node,
                        const ChangeSet &changes)
{
    QJsonArray files;
    for (const FileChange &file : changes.files) {
        files.append(QJsonObject{
            {u"path"_s, file.path},
            {u"mode"_s, u"%1"_s.arg(file.mode, 4, 8, QChar(u'0'))},
            {u"before"_s, file.isNew ? QJsonValue() : QJsonValue(sha256HexDigest(file.before))},
            {u"after"_s, sha256HexDigest(file.after)}});
    }
    const QJsonObject root{{u"format"_s, u"das-setup-manifest"_s},
                           {u"version"_s, 1},
                           {u"product"_s, profile.id},
                           {u"node"_s, node.id},
                           {u"files"_s, files}};
    return QJsonDocument(root).toJson(QJsonDocument::Indented);
}

/// Returns `changes` without its files. A bundle with the whole product pack already has the
/// changed files in place, so its node.sh must not install them.
ChangeSet withoutFileChanges(ChangeSet changes)
{
    changes.files.clear();
    return changes;
}

} // namespace

QByteArray hostsFileLines(const ClusterPlan &plan)
{
    QStringList lines;
    QSet<QString> listedHostNames;
    const auto addLine = [&lines, &listedHostNames](const QString &address,
                                                    const QStringList &names) {
        QStringList unlistedHostNames;
        for (const QString &name : names) {
            if (name.isEmpty() || name == u"localhost"_s || name == address ||
                listedHostNames.contains(name))
                continue;
            unlistedHostNames.append(name);
            listedHostNames.insert(name);
        }
        if (!unlistedHostNames.isEmpty() && looksLikeIpAddress(address))
            lines.append(address + u' ' + unlistedHostNames.join(u' '));
    };
    for (const HostEntry &host : plan.hosts)
        addLine(host.address, {host.name});
    const QSet<QString> balancerNames = loadBalancerNames(plan);
    for (const NodePlan &node : plan.nodes) {
        QStringList names{node.hostName, node.managementHostName};
        names.removeIf([&](const QString &name) { return balancerNames.contains(name.toLower()); });
        addLine(node.ip, names);
    }
    return lines.isEmpty() ? QByteArray() : (lines.join(u'\n') + u'\n').toUtf8();
}

QString shellQuotedInstallationFolder(const NodePlan &node)
{
    return node.home.isEmpty() ? u"\"$DAS_HOME\""_s : shellQuoted(node.home);
}

QString serviceName(const NodePlan &node)
{
    QString name = u"das-"_s + node.id;
    for (QChar &c : name) {
        if (c.unicode() >= 128 || !(c.isLetterOrNumber() || c == u'-' || c == u'.'))
            c = u'_';
    }
    return name;
}

QString escapedMarkdown(const QString &text)
{
    const QString line = oneLine(text);
    QString escapedText;
    for (qsizetype i = 0; i < line.size(); ++i) {
        const bool isWithinWord = line[i] == u'_' && i > 0 && line[i - 1].isLetterOrNumber() &&
                                  i + 1 < line.size() && line[i + 1].isLetterOrNumber();
        if (QStringView(u"\\`*_[]<>|&~").contains(line[i]) && !isWithinWord)
            escapedText += u'\\';
        escapedText += line[i];
    }
    return escapedText;
}

QString markdownInlineCode(const QString &text)
{
    QString code = oneLine(text);
    QString backtickDelimiter =
        u"`"_s; // The delimiter must be longer than any run of backticks in the text.
    while (code.contains(backtickDelimiter))
        backtickDelimiter += u'`';
    if (code.startsWith(u'`') || code.endsWith(u'`'))
        code = u' ' + code + u' ';
    return backtickDelimiter + code + backtickDelimiter;
}

QString logFile(const ProductProfile &profile)
{
    const QString folder = profile.analyticsFolder();
    return (folder.isEmpty() ? QString() : folder + u'/') + u"repository/logs/wso2carbon.log"_s;
}

QList<BundleFile> bundleFilesToInstall(const ChangeSet &changes)
{
    // Files computed from a copy of the node's configuration may have placeholders instead of
    // secrets. Put them into a subfolder, so that unzipping the bundle into an installation folder
    // does not overwrite working files.
    const QString folder = changes.startsFromSnapshot ? u"das-setup/files/"_s : QString();
    QList<BundleFile> files;
    for (const FileChange &file : changes.files)
        files.append({folder + file.path, file.after, file.mode});
    return files;
}

NodeBundles::NodeBundles(const ProductProfile &profile, const ClusterPlan &plan,
                         BundlePasswords passwords)
    : m_profile(profile),
      m_plan(plan),
      m_hostsFileLines(hostsFileLines(plan)),
      m_scripts(profile, plan, passwords)
{
}

QList<BundleFile> NodeBundles::filesForNode(const NodePlan &node, const ChangeSet &changes,
                                            const std::optional<QString> &topFolder)
{
    const EnglishTextScope english;
    QList<BundleFile> files = bundleFilesToInstall(changes);
    files += {
        {u"das-setup/README.md"_s,
         nodeReadme(m_profile, m_plan, node, changes, m_hostsFileLines, topFolder).toUtf8()},
        {u"das-setup/manifest.json"_s, manifestJson(m_profile, node, changes)},
        {u"das-setup/hosts"_s, m_hostsFileLines},
    };
    const QMap<QString, QByteArray> script =
        m_scripts.bundleFiles(node, topFolder ? withoutFileChanges(changes) : changes);
    for (const auto &[name, bytes] : script.asKeyValueRange())
        files.append({u"das-setup/"_s + name, bytes, name == "node.sh"_L1 ? kScriptMode : 0644});
    return files;
}

QList<BundleFile> nodeBundle(const ProductProfile &profile, const ClusterPlan &plan,
                             const NodePlan &node, const ChangeSet &changes,
                             const std::optional<QString> &topFolder)
{
    return NodeBundles(profile, plan).filesForNode(node, changes, topFolder);
}

QList<EffectivePort> portsToOpen(const ProductProfile &profile, const ClusterPlan &plan,
                                 const NodePlan &node)
{
    QList<EffectivePort> ports;
    for (EffectivePort port : effectivePorts(profile, plan, node)) {
        if (port.peerKind == u"local"_s || port.peerKind == u"none"_s)
            continue;
        ports.append(port);
        // Spark's block manager needs two consecutive ports, because one node runs both the Spark
        // driver and an executor. The driver can run on any analyzer node. Spark jobs hang if the
        // second port is closed.
        if (port.id == u"spark.blockManager"_s) {
            ++port.number;
            ports.append(port);
        }
    }
    return ports;
}

} // namespace das
