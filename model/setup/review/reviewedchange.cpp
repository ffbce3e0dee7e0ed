#include "setup/review/reviewedchange.h"

#include "base/pack/keystoreinspection.h"
#include "base/plan/storedplan.h"
#include "base/support/fileio.h"
#include "base/support/languages.h"

namespace das {

namespace {

/// Notes in `change` what the replaced `keystores` of the nodes keep. Nothing is known to stay of
/// one that cannot be read.
void compareKeystores(const QList<FileChange> &keystores, ClusterChange &change)
{
    change.keepsCertificate = change.keepsSigningKey = !keystores.isEmpty();
    for (const FileChange &keystore : keystores) {
        const auto before = inspectKeystoreCached(keystore.before, {}).certificate;
        const auto after = inspectKeystoreCached(keystore.after, {}).certificate;
        const bool isKnown = before && after;
        change.changesKey |= !isKnown || before->publicKey != after->publicKey;
        change.keepsCertificate &= isKnown && before->der == after->der;
        change.keepsSigningKey &=
            isKnown && before->isIssuedBySigningKey() && before->issuer == after->issuer;
    }
}

} // namespace

ClusterChange changeOfReview(const Review &review, const ClusterPlan &plan)
{
    ClusterChange change{.plan = planToStore(plan),
                         .changedPasswordNames = review.changedPasswordNames,
                         .newRetentionDays = review.newRetentionDays,
                         .needsRestart = false,
                         .changesTimeZone = !review.timeZoneWarning.isEmpty()};
    QList<FileChange> keystores;
    for (const NodePlan &planned : plan.nodes) {
        const auto node = review.filesByNode.constFind(planned.id);
        if (node == review.filesByNode.constEnd())
            continue;
        if (node->isNew) {
            change.newNodes.append(planned.id);
            continue;
        }
        change.installedNodes.append(planned.id);
        if (!node->files.isEmpty() || node->changesStartCommand())
            change.changedNodes.append(planned.id);
        change.needsRestart |= node->restartNeed != RestartNeed::None || node->isOutOfStep;
        for (const FileChange &file : node->files) {
            const QString name = file.path.section(u'/', -1);
            (file.isDeleted() ? change.removedFiles : change.writtenFiles).append(name);
            if (name == kNodeKeystoreName)
                keystores.append(file);
        }
    }
    compareKeystores(keystores, change);
    change.writtenFiles.removeDuplicates();
    change.removedFiles.removeDuplicates();
    const EnglishTextScope english;
    for (const Risk risk : review.risks)
        change.confirmedRisks.append(riskTexts(risk).consent);
    return change;
}

QList<ClusterChange> readChangesOfFolder(const QString &folder)
{
    const Result<QByteArray> json = readRegularFile(folder + u'/' + kChangeHistoryPath);
    return changesFromJson(json.value_or(QByteArray()));
}

} // namespace das
