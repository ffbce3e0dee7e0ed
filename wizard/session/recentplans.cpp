#include "session/recentplans.h"

#include "plan/planjson.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QFileInfo>
#include <QLocale>
#include <QSettings>

namespace das {

namespace {

constexpr qsizetype kMaxRecentPlans = 10;

const QString kRecentKey = u"recentPlans"_s;
const QString kDoneStepsKey = u"doneSteps"_s;
const QString kCreatedPlansKey = u"begunPlans"_s;

QString dayText(const QDateTime &when, const QDateTime &now)
{
    const QLocale locale;
    const qint64 days = when.date().daysTo(now.date());
    if (days == 0)
        return Text::tr("today %1").arg(locale.toString(when.time(), u"HH:mm"_s));
    if (days == 1)
        return Text::tr("yesterday");
    const bool isThisYear = when.date().year() == now.date().year();
    return locale.toString(when.date(), isThisYear ? u"d MMMM"_s : u"d MMMM yyyy"_s);
}

} // namespace

QStringList recentPlans()
{
    QStringList paths = QSettings().value(kRecentKey).toStringList();
    paths.removeIf([](const QString &path) { return !QFileInfo(path).isFile(); });
    return paths;
}

void addRecentPlan(const QString &path)
{
    QStringList paths = QSettings().value(kRecentKey).toStringList();
    paths.removeAll(path);
    paths.prepend(path);
    QSettings().setValue(kRecentKey, paths.mid(0, kMaxRecentPlans));
}

RecentPlan describeRecentPlan(const QString &path, const QDateTime &now)
{
    const Result<QByteArray> bytes = readFile(path);
    const Result<ClusterPlan> plan =
        bytes ? planFromJson(*bytes, path) : tl::unexpected(bytes.error());
    const QString saved = dayText(QFileInfo(path).lastModified(), now);
    if (!plan)
        return {path, Text::tr("cannot be read"), {}, saved};
    const ProductProfile *profile = profileById(plan->product);
    const QString product = profile != nullptr ? profile->title : plan->product;
    return {path, QString(product).remove(u"WSO2 "_s), QLocale().toString(plan->nodes.size()),
            saved};
}

QStringList doneSteps(const QString &path)
{
    return QSettings().value(kDoneStepsKey).toMap().value(path).toStringList();
}

void setDoneSteps(const QString &path, const QStringList &ids)
{
    QSettings settings;
    QVariantMap done = settings.value(kDoneStepsKey).toMap();
    const QStringList recent = settings.value(kRecentKey).toStringList();
    done.removeIf([&recent](auto entry) { return !recent.contains(entry.key()); });
    done.insert(path, ids);
    settings.setValue(kDoneStepsKey, done);
}

bool wasCreatedInWizard(const QString &path, const QByteArray &bytes)
{
    const QVariantMap hashByPath = QSettings().value(kCreatedPlansKey).toMap();
    return hashByPath.contains(path) && hashByPath[path].toString() == sha256Of(bytes);
}

void setCreatedInWizard(const QString &path, const QByteArray &bytes, bool isCreatedInWizard)
{
    QSettings settings;
    QVariantMap hashByPath = settings.value(kCreatedPlansKey).toMap();
    hashByPath.removeIf([](auto entry) { return !QFile::exists(entry.key()); });
    hashByPath.remove(path);
    if (isCreatedInWizard)
        hashByPath.insert(path, sha256Of(bytes));
    settings.setValue(kCreatedPlansKey, hashByPath);
}

} // namespace das
