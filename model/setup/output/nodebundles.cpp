#include "setup/output/nodebundles.h"

#include "base/plan/hostnames.h"
#include "base/plan/planjson.h"
#include "base/plan/storedplan.h"
#include "base/support/languages.h"
#include "base/support/sha256.h"
#include "base/support/shellquote.h"
#include "setup/output/bundle.h"
#include "setup/output/documenttemplate.h"
#include "setup/output/linediff.h"
#include "setup/output/nodescript.h"
#include "setup/output/rootfiles.h"
#include "setup/records/noderecord.h"

#include <QSet>

namespace das {

namespace {

constexpr int kScriptMode = 0755;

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
            reason = u"The cluster no longer has this setting"_s;
        else if (file.isBinary && file.isDeleted())
            reason = u"The bundle has another JDBC driver"_s;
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

/// Returns a unified diff of `changes` with masked passwords. Comments give the reasons.
QByteArray changesDiff(const ChangeSet &changes)
{
    QVariantList files;
    for (const FileChange &file : changes.files)
        files.append(QVariantMap{
            {u"reasons"_s, reasonsForChanges(file)},
            {u"diff"_s, unifiedDiff(changes.nodeId, file, PasswordVisibility::Masked).unified}});
    QStringList notes = changes.notes;
    notes.replaceInStrings(u"\n"_s, u" "_s);
    return renderDocument(u"changes.diff"_s,
                          {{u"node"_s, changes.nodeId}, {u"notes"_s, notes}, {u"files"_s, files}});
}

} // namespace

bool looksLikeIpAddress(const QString &text)
{
    const auto isAddressCharacter = [](QChar c) {
        return c.isDigit() || c == u'.' || c == u':' || (c >= u'a' && c <= u'f') ||
               (c >= u'A' && c <= u'F');
    };
    return (text.contains(u'.') || text.contains(u':')) &&
           std::ranges::all_of(text, isAddressCharacter);
}

QByteArray hostsFileLines(const ClusterPlan &plan)
{
    QStringList lines;
    HostAddresses listedHostNames;
    const auto addLine = [&lines, &listedHostNames](const QString &address,
                                                    const QStringList &names) {
        QStringList unlistedHostNames;
        for (const QString &name : names) {
            if (name.isEmpty() || name == u"localhost"_s || name == address ||
                listedHostNames.contains(name))
                continue;
            unlistedHostNames.append(name);
            listedHostNames.insert(name, address);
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

QString quotedServerUser(const ClusterPlan &plan)
{
    return plan.ssh.owner.isEmpty() ? u"wso2"_s : shellQuoted(plan.ssh.owner);
}

bool isOnlyDashboard(const NodePlan &node)
{
    return node.roles == Roles(Role::Dashboard);
}

bool ownsIndexShards(const ProductProfile &profile, const NodePlan &node)
{
    return node.roles.testFlag(Role::Indexer) && !profile.traits.indexNodeIdPaths.isEmpty();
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

QString logFile(const ProductProfile &profile)
{
    const QString folder = profile.analyticsFolder();
    return (folder.isEmpty() ? QString() : folder + u'/') + u"repository/logs/wso2carbon.log"_s;
}

const QList<BundleFile> &nodeScriptFiles()
{
    static const QList<BundleFile> files = [] {
        QList<BundleFile> scripts;
        for (const QString &path : nodeScriptPaths())
            scripts.append({u"das-setup/"_s + path, shellFiles({path})});
        scripts.first().mode = kScriptMode;
        return scripts;
    }();
    return files;
}

NodeBundles::NodeBundles(const ProductProfile &profile, const ClusterPlan &plan,
                         const QList<ClusterChange> &changes, const Readiness &readiness)
    : m_needs(profile, plan),
      m_storedPlan(planToJson(planToStore(plan))),
      m_change(changes.isEmpty() ? std::nullopt : std::optional(changes.last())),
      m_pause(pauseOfChange(profile, changes, readiness))
{
}

QList<BundleFile> NodeBundles::filesForNode(const NodePlan &node, const ChangeSet &changes,
                                            const BundleStamp &stamp, Delivery delivery,
                                            const QList<BundleFile> &furtherFiles) const
{
    const EnglishTextScope english;
    QList<BundleFile> files{
        {kStartHereFileName, startHere(m_needs, node, changes, stamp, delivery)},
        {kUpdateFileName, updateInstructions(m_needs, node, stamp, delivery, m_change, m_pause)}};
    QList<BundleFile> originals;
    for (const auto &[record, contents, original] : changes.bundledFiles) {
        if (contents)
            files.append({record.path, contents->bytes, contents->mode});
        if (original)
            originals.append(
                {kOriginalsFolder + u'/' + record.path, original->bytes, original->mode});
    }
    files += nodeScriptFiles();
    // The checksum of a file would let another user guess its password.
    files += {{kRecordPath, recordText(m_needs, node, changes, stamp), kOwnerOnlyMode},
              {kStoredPlanPath, m_storedPlan},
              {u"das-setup/changes.diff"_s, changesDiff(changes)}};
    const QMap<QString, QByteArray> rootFiles = filesForRoot(m_needs, node, changes);
    for (const auto &[name, bytes] : rootFiles.asKeyValueRange())
        files.append({u"das-setup/"_s + name, bytes});
    files += furtherFiles + originals;
    QByteArray sums;
    for (const BundleFile &file : std::as_const(files))
        sums += sha256SumLine(file.path, file.bytes);
    return files << BundleFile{kChecksumsPath, sums, kOwnerOnlyMode};
}

} // namespace das
