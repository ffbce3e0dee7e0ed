#include "frame/session/planmove.h"

#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"
#include "frame/session/recentplans.h"

#include <QFileInfo>

namespace das {

namespace {

/// Copies the whole secrets file, because it also has the replaced passwords. Returns the files
/// that it has created. One that is in the way belongs to the plan that is overwritten, and stays.
Result<QStringList> copySecretsFile(const QString &oldPlanFile, const QString &newPlanFile)
{
    const QString source = secretsFilePathForPlan(oldPlanFile);
    const QString target = secretsFilePathForPlan(newPlanFile);
    if (!QFileInfo::exists(source) || QFileInfo::exists(target))
        return {};
    return readRegularFile(source)
        .and_then([&target](const QByteArray &bytes) {
            return writeFile(target, bytes, kPrivateFileMode);
        })
        .transform([&target] { return QStringList{target}; });
}

Result<> removeMovedFiles(const QStringList &paths)
{
    for (const QString &path : paths) {
        if (QFile file(path); file.exists() && !file.remove())
            return fail(Text::tr("The plan is saved in its new place. Delete this file yourself, "
                                 "because it could not be removed: %1")
                            .arg(file.errorString()),
                        path);
    }
    return {};
}

} // namespace

void movePlan(PlanSession &session, const QString &path,
              const std::function<void(const Result<> &)> &onDone)
{
    const QString oldPath = session.filePath();
    if (QFileInfo(path) == QFileInfo(oldPath))
        return onDone(session.save(oldPath));
    const bool keepsOldFile = session.hasFileChangedOnDisk();
    const QString bundleFolder = rememberedBundleFolder(session);
    const Result<QStringList> copies = copySecretsFile(oldPath, path);
    if (const Result<> saved =
            copies.and_then([&](const QStringList & /*files*/) { return session.save(path); });
        !saved) {
        for (const QString &copy : copies.value_or(QStringList()))
            QFile::remove(copy);
        return onDone(saved);
    }
    moveRecentPlan(oldPath, session.filePath());
    if (QFileInfo::exists(bundleFolder))
        rememberBundleFolder(session.filePath(), bundleFolder);
    QStringList oldFiles{oldPath};
    if (!copies->isEmpty())
        oldFiles.append(secretsFilePathForPlan(oldPath));
    session.generatedPasswords().saveAsync([=](const Result<> &saved) {
        onDone(saved.and_then(
            [&] { return removeMovedFiles(keepsOldFile ? QStringList() : oldFiles); }));
    });
}

} // namespace das
