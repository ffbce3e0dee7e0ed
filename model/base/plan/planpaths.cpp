#include "base/plan/planpaths.h"

#include "base/plan/knownjars.h"
#include "base/plan/planvalues.h"

#include <QDir>
#include <QFileInfo>

#include <ranges>

using namespace Qt::StringLiterals;

namespace das {

namespace {

/// Replaces each path in `plan` that refers to this computer with the result of `replacement`.
void replaceLocalPaths(ClusterPlan &plan, const auto &replacement)
{
    const bool awaitsKeystore = plan.security.keystore == kNewKeystorePathPlaceholder;
    if (awaitsKeystore)
        plan.security.keystore.clear();
    replaceValues(plan, SettingScope::LocalPath, [&replacement](const QVariant &value) -> QVariant {
        if (value.typeId() == QMetaType::QStringList)
            return value.toStringList() | std::views::transform(replacement) |
                   std::ranges::to<QStringList>();
        return value.toString().isEmpty() ? QString() : replacement(value.toString());
    });
    if (awaitsKeystore)
        plan.security.keystore = kNewKeystorePathPlaceholder;
}

} // namespace

QString resolvePlanPath(const QString &path, const QString &planFile)
{
    if (path == "~"_L1 || path.startsWith("~/"_L1))
        return QDir::cleanPath(QDir::homePath() + path.sliced(1));
    if (path.isEmpty() || planFile.isEmpty())
        return path;
    return QDir::cleanPath(QFileInfo(planFile).absoluteDir().absoluteFilePath(path));
}

void resolvePlanPaths(ClusterPlan &plan, const QString &planFile)
{
    const QString source = plan.source;
    replaceLocalPaths(plan, [&planFile](const QString &path) {
        const QString resolved = resolvePlanPath(path, planFile);
        const QString name = path.section(u'/', -1);
        const bool awaitsDownload =
            isDownloadedJar(path) && downloadNamed(name) != nullptr && !QFileInfo::exists(resolved);
        return awaitsDownload ? name : resolved;
    });
    plan.source = source;
}

void nameDownloadedJars(ClusterPlan &plan, const QString &planFile)
{
    replaceLocalPaths(plan, [&planFile](const QString &path) {
        const QString name = path.section(u'/', -1);
        const bool isOwnOrMissing = path == jarDownloadFolder() + u'/' + name ||
                                    !QFileInfo::exists(resolvePlanPath(path, planFile));
        // Otherwise the name alone would mean the file beside the plan.
        const bool isNameFree =
            planFile.isEmpty() || !QFileInfo::exists(resolvePlanPath(name, planFile));
        return isDownloadedJar(path) && downloadNamed(name) != nullptr && isOwnOrMissing &&
                       isNameFree
                   ? name
                   : path;
    });
}

void keepPathTargets(ClusterPlan &plan, const QString &oldPlanFile, const QString &newPlanFile)
{
    replaceLocalPaths(plan, [&](const QString &path) {
        const QFileInfo oldTarget(resolvePlanPath(path, oldPlanFile));
        const bool wouldMiss = oldTarget.exists() &&
                               oldTarget.absoluteFilePath() != resolvePlanPath(path, newPlanFile);
        return wouldMiss ? oldTarget.absoluteFilePath() : path;
    });
}

} // namespace das
