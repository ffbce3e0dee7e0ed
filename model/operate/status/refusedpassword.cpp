#include "operate/status/refusedpassword.h"

#include "base/support/fileio.h"
#include "base/support/sha256.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

namespace das {

namespace {

QString refusalRecordPath(const ClusterPlan &plan)
{
    const QString cluster = plan.cluster.domain + u' ' + plan.nodes.value(0).ip;
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
           u"/das-setup/refused-passwords/"_s + sha256HexDigest(cluster.toUtf8());
}

QByteArray refusalRecord(const DeploymentInput &input)
{
    constexpr int kIterationCount = 10'000;
    constexpr int kByteCount = 4;
    return slowHexDigest(input.secrets.value(kAdminPasswordName).toUtf8(),
                         refusalRecordPath(input.plan).toUtf8(), kIterationCount, kByteCount)
        .toLatin1();
}

} // namespace

bool isAdminPasswordRefused(const DeploymentInput &input)
{
    const Result<QByteArray> record = readFile(refusalRecordPath(input.plan));
    return record && *record == refusalRecord(input);
}

void setAdminPasswordRefused(const DeploymentInput &input, bool isRefused)
{
    const QString path = refusalRecordPath(input.plan);
    if (!isRefused)
        QFile::remove(path);
    else if (QDir().mkpath(QFileInfo(path).path())) // Without the record, the status still works.
        std::ignore = writeFile(path, refusalRecord(input), kPrivateFileMode);
}

} // namespace das
