#include "frame/session/recentplans.h"

#include "base/plan/planjson.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/sha256.h"
#include "base/support/text.h"
#include "frame/session/plansession.h"
#include "frame/session/sessioninput.h"
#include "setup/output/stagedfolder.h"

#include <QFileInfo>
#include <QSettings>

namespace das {

namespace {

/// The QSettings key that stores, for each plan file, the folder in which its node bundles were
/// last created.
const QString kBundleFoldersSettingsKey = u"write/writeFolderEdit"_s;

constexpr qsizetype kMaxRecentPlans = 10;

const QString kRecentPlansKey = u"recentPlans"_s;
const QString kClusterStatesKey = u"clusterStates"_s;
const QString kPlansCreatedInWizardKey = u"begunPlans"_s;
const QString kLastOutputsKey = u"lastOutputs"_s;
const QString kVisitedStepsKey = u"visitedSteps"_s;

QVariant valueForPlanFile(const QString &settingsKey, const QString &path)
{
    return QSettings().value(settingsKey).toMap().value(path);
}

/// Stores `value` for the plan file `path`, and forgets the values of files that no longer exist.
void setValueForPlanFile(const QString &settingsKey, const QString &path, const QVariant &value)
{
    QSettings settings;
    QVariantMap values = settings.value(settingsKey).toMap();
    if (path.isEmpty() || values.value(path) == value)
        return;
    values.removeIf([](auto entry) { return !QFile::exists(entry.key()); });
    values.insert(path, value);
    settings.setValue(settingsKey, values);
}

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

QStringList addressesOfNodes(const ClusterPlan &plan)
{
    QStringList addresses;
    for (const NodePlan &node : plan.nodes)
        addresses.append(node.ip);
    return addresses;
}

/// Returns the text for an observed state, with a placeholder for its time.
/// The settings store the state of a cluster as its position in this list.
const QList kStoredClusterStates{State::None,   State::NotChecked, State::Running,
                                 State::Passed, State::Warning,    State::Error};

QString observedStateText(State mark)
{
    if (mark == State::Passed)
        return Text::tr("The cluster worked, %1");
    if (mark == State::Error)
        return Text::tr("The cluster had errors, %1");
    return mark == State::Warning ? Text::tr("The cluster had warnings, %1")
                                  : Text::tr("Servers were starting, %1");
}

QString lastOutputText(const QString &path, const QDateTime &now)
{
    const QVariantMap record = valueForPlanFile(kLastOutputsKey, path).toMap();
    const QString time = relativeDateText(record[u"time"_s].toDateTime().toLocalTime(), now);
    switch (rememberedLastOutput(path)) {
    case PlanOutput::Bundles:
        return Text::tr("Bundles, %1").arg(time);
    case PlanOutput::Folders:
        return Text::tr("Folders, %1").arg(time);
    case PlanOutput::Ssh:
        return Text::tr("Deployment, %1").arg(time);
    case PlanOutput::Undo:
        return Text::tr("Undo, %1").arg(time);
    case PlanOutput::None:
        break;
    }
    return {};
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

void moveRecentPlan(const QString &oldPath, const QString &newPath)
{
    for (const QString &key : {kClusterStatesKey, kLastOutputsKey})
        setValueForPlanFile(key, newPath, valueForPlanFile(key, oldPath));
}

void rememberClusterState(const QString &path, const ClusterPlan &plan, State mark,
                          const QDateTime &observedAt)
{
    // The seconds are dropped, so that an unchanged state is written only once a minute.
    const QVariantMap state{{u"mark"_s, int(kStoredClusterStates.indexOf(mark))},
                            {u"minute"_s, observedAt.toSecsSinceEpoch() / 60},
                            {u"addresses"_s, addressesOfNodes(plan)}};
    setValueForPlanFile(kClusterStatesKey, path, state);
}

void rememberLastOutput(const QString &path, PlanOutput output)
{
    setValueForPlanFile(
        kLastOutputsKey, path,
        QVariantMap{{u"output"_s, int(output)}, {u"time"_s, QDateTime::currentDateTimeUtc()}});
}

PlanOutput rememberedLastOutput(const QString &path)
{
    return PlanOutput(valueForPlanFile(kLastOutputsKey, path).toMap().value(u"output"_s).toInt());
}

RecentPlan describeRecentPlan(const QString &path, const QDateTime &now)
{
    const Result<QByteArray> fileContent = readFile(path);
    const Result<ClusterPlan> plan =
        fileContent ? planFromJson(*fileContent, path) : std::unexpected(fileContent.error());
    RecentPlan row{path, QFileInfo(path).completeBaseName(), Text::tr("cannot be read")};
    if (!plan)
        return row;
    if (!plan->name.isEmpty())
        row.name = plan->name;
    const ProductProfile *profile = profileById(plan->product);
    row.description = Text::tr("%1, %n nodes", nullptr, int(plan->nodes.size()))
                          .arg(profile != nullptr ? profile->title : plan->product);
    row.lastOutput = lastOutputText(path, now);
    const QVariantMap state = valueForPlanFile(kClusterStatesKey, path).toMap();
    if (state.isEmpty() || state[u"addresses"_s].toStringList() != addressesOfNodes(*plan))
        return row;
    const auto observedAt = QDateTime::fromSecsSinceEpoch(state[u"minute"_s].toLongLong() * 60);
    const State mark = kStoredClusterStates.value(state[u"mark"_s].toInt());
    if (mark <= State::NotChecked)
        return row;
    row.state = observedStateText(mark).arg(relativeDateText(observedAt, now));
    if (observedAt.addDays(1) >= now && mark != State::Running)
        row.mark = mark;
    return row;
}

bool wasCreatedInWizard(const QString &path, const QByteArray &fileContent)
{
    return valueForPlanFile(kPlansCreatedInWizardKey, path).toString() ==
           sha256HexDigest(fileContent);
}

void setCreatedInWizard(const QString &path, const QByteArray &fileContent, bool isCreatedInWizard)
{
    setValueForPlanFile(kPlansCreatedInWizardKey, path,
                        isCreatedInWizard ? QVariant(sha256HexDigest(fileContent)) : QVariant());
}

QStringList rememberedVisitedSteps(const QString &path)
{
    return valueForPlanFile(kVisitedStepsKey, path).toStringList();
}

void rememberVisitedSteps(const QString &path, const QStringList &stepIds)
{
    setValueForPlanFile(kVisitedStepsKey, path, stepIds);
}

QString rememberedBundleFolder(const PlanSession &session)
{
    const QVariantMap folders = QSettings().value(kBundleFoldersSettingsKey).toMap();
    if (folders.contains(session.filePath()))
        return session.resolvePath(folders[session.filePath()].toString().trimmed());
    // Plans in different folders can have the same file name.
    const DeploymentInput input = deploymentInputFromSession(session);
    QString folder = session.defaultPlanFolder() + u"/bundles"_s;
    for (int number = 2; belongsToOtherPlan(folder, input); ++number)
        folder = session.defaultPlanFolder() + u"/bundles-%1"_s.arg(number);
    return folder;
}

void rememberBundleFolder(const QString &path, const QString &folder)
{
    QVariantMap folders = QSettings().value(kBundleFoldersSettingsKey).toMap();
    folders.removeIf([](auto entry) { return !QFileInfo::exists(entry.key()); });
    folders.insert(path, folder);
    QSettings().setValue(kBundleFoldersSettingsKey, folders);
}

} // namespace das
