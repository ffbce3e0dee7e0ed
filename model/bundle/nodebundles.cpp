#include "bundle/nodebundles.h"

#include "bundle/bundle.h"
#include "bundle/documenttemplate.h"
#include "bundle/rootfiles.h"
#include "change/linediff.h"
#include "plan/hostnames.h"
#include "support/languages.h"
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
            {u"after"_s,
             file.after.isEmpty() ? QJsonValue() : QJsonValue(sha256HexDigest(file.after))}});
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

QByteArray sha256SumLine(const QString &path, const QByteArray &bytes)
{
    return (sha256HexDigest(bytes) + u"  "_s + path + u'\n').toUtf8();
}

/// Returns the English reasons for the changes of `file`, each with its line numbers.
QVariantList reasonsForChanges(const FileChange &file)
{
    QStringList reasons;
    QHash<QString, QStringList> linesByReason;
    for (const Change &change : file.changes) {
        QString reason = change.edit.reason;
        if (change.isWithdrawal)
            reason = u"The plan no longer has this setting"_s;
        else if (file.isBinary && file.isDeleted())
            reason = u"The plan has another JDBC driver"_s;
        else if (reason.isEmpty() && file.path.endsWith(".jks"_L1))
            reason = u"The cluster's own key pair, or its certificate"_s;
        else if (reason.isEmpty())
            reason = u"A file that the node needs, and that the product pack lacks in this form"_s;
        reasons.append(reason);
        if (change.line > 0 && !linesByReason[reason].contains(QString::number(change.line)))
            linesByReason[reason].append(QString::number(change.line));
    }
    reasons.removeDuplicates();
    QVariantList rows;
    for (const QString &reason : std::as_const(reasons))
        rows.append(
            QVariantMap{{u"reason"_s, reason}, {u"lines"_s, linesByReason[reason].join(u", "_s)}});
    return rows;
}

/// Returns the files from which START-HERE.txt builds a backup without node.sh. Later bundles and
/// deployments then treat the node like one that node.sh has installed.
QList<BundleFile> backupFiles(QMap<QString, QByteArray> records, const ChangeSet &changes,
                              bool isWholePack)
{
    const QString folder = isWholePack ? u"das-setup-backup/bundle/"_s : u"das-setup/backup/"_s;
    QList<BundleFile> files;
    for (const FileChange &file : changes.files) {
        if (isWholePack && !file.isDeleted())
            files.append({folder + u"written/"_s + file.path, file.after, file.mode});
        if (file.isNew)
            continue;
        if (isWholePack)
            files.append({folder + u"files/"_s + file.path, file.before, file.mode});
        else
            records[u"originals"_s] += sha256SumLine(file.path, file.before);
    }
    for (const auto &[name, bytes] : records.asKeyValueRange())
        files.append({folder + name, bytes});
    return files;
}

/// Returns a unified diff of `changes` with masked passwords. Comments give the reasons.
QByteArray changesDiff(const ChangeSet &changes)
{
    QVariantList files;
    for (const FileChange &file : changes.files)
        files.append(QVariantMap{
            {u"reasons"_s, reasonsForChanges(file)},
            {u"diff"_s, unifiedDiff(changes.nodeId, file, PasswordVisibility::Masked).unified}});
    return renderDocument(u"changes.diff"_s, {{u"node"_s, changes.nodeId}, {u"files"_s, files}});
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

QString clusterDisplayName(const ClusterPlan &plan)
{
    return plan.name.isEmpty() ? plan.cluster.domain : plan.name;
}

QVariantList readinessValues(const QList<ReadinessRow> &rows)
{
    QVariantList values;
    for (const ReadinessRow &row : rows)
        values.append(QVariantMap{{u"state"_s, row.stateKeyword()},
                                  {u"title"_s, row.title()},
                                  {u"description"_s, row.description()}});
    return values;
}

QString logFile(const ProductProfile &profile)
{
    const QString folder = profile.analyticsFolder();
    return (folder.isEmpty() ? QString() : folder + u'/') + u"repository/logs/wso2carbon.log"_s;
}

QList<BundleFile> bundleFilesToInstall(const ChangeSet &changes)
{
    QList<BundleFile> files;
    for (const FileChange &file : changes.files) {
        if (!file.after.isEmpty())
            files.append({file.path, file.after, file.mode});
    }
    return files;
}

NodeBundles::NodeBundles(const ProductProfile &profile, const ClusterPlan &plan,
                         Readiness readiness)
    : m_readiness(std::move(readiness)),
      m_scripts(profile, plan)
{
}

QList<BundleFile> NodeBundles::filesForNode(const NodePlan &node, const ChangeSet &changes,
                                            const std::optional<QString> &topFolder) const
{
    const EnglishTextScope english;
    Delivery delivery = Delivery::Bundle;
    if (topFolder)
        delivery = topFolder->isEmpty() ? Delivery::WholePackWithoutTopFolder : Delivery::WholePack;
    QList<BundleFile> files = bundleFilesToInstall(changes);
    QByteArray sums;
    for (const BundleFile &file : std::as_const(files))
        sums += sha256SumLine(file.path, file.bytes);
    files.prepend({kStartHereFileName, startHere(m_scripts, node, changes, m_readiness, delivery)});

    QMap<QString, QByteArray> ownFiles =
        m_scripts.bundleFiles(node, topFolder ? withoutFileChanges(changes) : changes);
    if (topFolder)
        ownFiles.remove(kStoredPlanName);
    ownFiles.insert(filesForRoot(m_scripts, node, changes));
    ownFiles.insert({{u"changes.diff"_s, changesDiff(changes)},
                     {u"SHA256SUMS"_s, sums},
                     {u"manifest.json"_s, manifestJson(m_scripts.profile(), node, changes)}});
    for (const auto &[name, bytes] : ownFiles.asKeyValueRange())
        files.append({u"das-setup/"_s + name, bytes, name == "node.sh"_L1 ? kScriptMode : 0644});
    if (changes.fitsProductPack())
        files += backupFiles(m_scripts.firstBackupRecords(node, changes), changes,
                             topFolder.has_value());
    return files;
}

QList<BundleFile> nodeBundle(const ProductProfile &profile, const ClusterPlan &plan,
                             const NodePlan &node, const ChangeSet &changes,
                             const std::optional<QString> &topFolder)
{
    return NodeBundles(profile, plan, {}).filesForNode(node, changes, topFolder);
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
