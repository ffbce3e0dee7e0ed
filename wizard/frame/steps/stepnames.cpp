#include "frame/steps/stepnames.h"

#include "base/support/literals.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace das {

namespace {

struct StepInfo {
    QLatin1StringView id;
    const char *title;
    /// The sections of the plan file that this wizard page edits, separated by spaces, such as
    /// "connections databases registry".
    QLatin1StringView keys = {};
};
constexpr std::array kStepInfos{
    StepInfo{kStartPageId, QT_TRANSLATE_NOOP("das::StepNames", "All clusters")},
    StepInfo{"product"_L1, QT_TRANSLATE_NOOP("das::StepNames", "Product"),
             "name source product pattern"_L1},
    StepInfo{"nodes"_L1, QT_TRANSLATE_NOOP("das::StepNames", "Nodes"),
             "nodes cluster spark eventProcessor ssh"_L1},
    StepInfo{"databases"_L1, QT_TRANSLATE_NOOP("das::StepNames", "Databases"),
             "connections databases registry"_L1},
    StepInfo{"event-store"_L1, QT_TRANSLATE_NOOP("das::StepNames", "Event store"),
             "eventStore hosts"_L1},
    StepInfo{"deployment-synchronizer"_L1, QT_TRANSLATE_NOOP("das::StepNames", "Synchronizer"),
             "deploymentSync svn"_L1},
    StepInfo{"security"_L1, QT_TRANSLATE_NOOP("das::StepNames", "Security"),
             "security admin keystore"_L1},
    StepInfo{"review"_L1, QT_TRANSLATE_NOOP("das::StepNames", "Review and deploy")},
    StepInfo{"cluster"_L1, QT_TRANSLATE_NOOP("das::StepNames", "Cluster")},
    StepInfo{"history"_L1, QT_TRANSLATE_NOOP("das::StepNames", "History")},
};

const StepInfo &stepInfoForId(const QString &id)
{
    const auto *step = std::ranges::find(kStepInfos, id, &StepInfo::id);
    Q_ASSERT(step != kStepInfos.end());
    return *step;
}

} // namespace

QStringList windowPageIds()
{
    QStringList ids;
    for (const StepInfo &step : kStepInfos)
        ids.append(step.id);
    return ids;
}

QString stepTitle(const QString &id)
{
    return QCoreApplication::translate("das::StepNames", stepInfoForId(id).title);
}

QStringList planKeysEditedByStep(const QString &id)
{
    return QString(stepInfoForId(id).keys).split(u' ', Qt::SkipEmptyParts);
}

QString stepForPlanKey(const QString &settingPath)
{
    const QString key = settingPath.section(u'/', 0, 0);
    const auto *step = std::ranges::find_if(kStepInfos, [&key](const StepInfo &candidate) {
        return planKeysEditedByStep(candidate.id).contains(key);
    });
    return step == kStepInfos.end() ? QString() : step->id;
}

} // namespace das
