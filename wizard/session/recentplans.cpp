#include "session/recentplans.h"

#include "plan/planjson.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QFileInfo>
#include <QSettings>

namespace das {

namespace {

constexpr qsizetype kMaxRecentPlans = 10;

const QString kRecentPlansKey = u"recentPlans"_s;
const QString kPlansCreatedInWizardKey = u"begunPlans"_s;

QString relativeDateText(const QDateTime &timestamp, const QDateTime &now)
{
    const QLocale locale;
    const qint64 daysAgo = timestamp.date().daysTo(now.date());
    if (daysAgo == 0)
        return Text::tr("today %1").arg(locale.toString(timestamp.time(), u"HH:mm"_s));
    if (daysAgo == 1)
        return Text::tr("yesterday");
    const bool isThisYear = timestamp.date().year() == now.date().year();
    return locale.toString(timestamp.date(), isThisYear ? u"d MMMM"_s : u"d MMMM yyyy"_s);
}

} // namespace

QStringList recentPlanPaths()
{
    QStringList paths = QSettings().value(kRecentPlansKey).toStringList();
    paths.removeIf([](const QString &path) { return !QFileInfo(path).isFile(); });
    return paths;
}

void addRecentPlan(const QString &path)
{
    QStringList paths = QSettings().value(kRecentPlansKey).toStringList();
    paths.removeAll(path);
    paths.prepend(path);
    QSettings().setValue(kRecentPlansKey, paths.mid(0, kMaxRecentPlans));
}

RecentPlan describeRecentPlan(const QString &path, const QDateTime &now)
{
    const Result<QByteArray> fileContent = readFile(path);
    const Result<ClusterPlan> plan =
        fileContent ? planFromJson(*fileContent, path) : tl::unexpected(fileContent.error());
    const QString savedTimeText = relativeDateText(QFileInfo(path).lastModified(), now);
    if (!plan)
        return {path, Text::tr("cannot be read"), {}, savedTimeText};
    const ProductProfile *profile = profileById(plan->product);
    const QString product = profile != nullptr ? profile->title : plan->product;
    return {path, QString(product).remove(u"WSO2 "_s), QString::number(plan->nodes.size()),
            savedTimeText};
}

bool wasCreatedInWizard(const QString &path, const QByteArray &fileContent)
{
    const QVariantMap contentHashByPath = QSettings().value(kPlansCreatedInWizardKey).toMap();
    return contentHashByPath.contains(path) &&
           contentHashByPath[path].toString() == sha256HexDigest(fileContent);
}

void setCreatedInWizard(const QString &path, const QByteArray &fileContent, bool isCreatedInWizard)
{
    QSettings settings;
    QVariantMap contentHashByPath = settings.value(kPlansCreatedInWizardKey).toMap();
    contentHashByPath.removeIf([](auto entry) { return !QFile::exists(entry.key()); });
    contentHashByPath.remove(path);
    if (isCreatedInWizard)
        contentHashByPath.insert(path, sha256HexDigest(fileContent));
    settings.setValue(kPlansCreatedInWizardKey, contentHashByPath);
}

} // namespace das
