#include "setup/keys/plankeystore.h"

#include "base/support/fileio.h"
#include "base/support/text.h"

#include <QFileInfo>

namespace das {

Result<PlanKeystore> readPlanKeystore(const ClusterPlan &plan, const QString &password)
{
    const QString &path = plan.security.keystore;
    if (!QFileInfo::exists(path))
        return failAtPlanSetting(
            kKeystoreSettingPath,
            {Text::tr("The cluster's keystore is needed, but is not on this computer. Ask whoever "
                      "has created it for the file and its password, and copy it to %1. With "
                      "access over SSH, `das-setup keys --from-nodes` fetches both")
                 .arg(path)});
    const Result<QByteArray> bytes = readRegularFile(path);
    if (!bytes)
        return failAtPlanSetting(kKeystoreSettingPath, bytes.error());
    const KeystoreInspectionResult inspection = inspectKeystoreCached(*bytes, password);
    if (const QList<KeystoreProblem> keystoreProblems = findKeystoreProblems(inspection);
        !keystoreProblems.isEmpty())
        return failAtPlanSetting(kKeystoreSettingPath, {keystoreProblems.first().text(), path});
    return PlanKeystore{*bytes, inspection};
}

} // namespace das
