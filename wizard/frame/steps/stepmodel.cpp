#include "frame/steps/stepmodel.h"

namespace das {

namespace {

QString accessibleText(const Step &step)
{
    QStringList parts{step.title, stepStateName(step.status.state)};
    if (!step.status.summary.isEmpty())
        parts.append(step.status.summary);
    if (step.hasPendingSettings)
        parts.append(StepModel::tr("Pending changes"));
    if (step.isCurrent)
        parts.append(StepModel::tr("current"));
    return parts.join(u", "_s);
}

} // namespace

void StepModel::setSteps(const QList<Step> &steps)
{
    if (!std::ranges::equal(steps, m_steps, {}, &Step::id, &Step::id)) {
        beginResetModel();
        m_steps = steps;
        endResetModel();
        return;
    }
    for (qsizetype i = 0; i < steps.size(); ++i) {
        if (std::exchange(m_steps[i], steps[i]) == steps[i])
            continue;
        const QModelIndex changed = index(static_cast<int>(i));
        emit dataChanged(changed, changed);
    }
}

QModelIndex StepModel::indexOfStep(const QString &id) const
{
    const auto found = std::ranges::find(m_steps, id, &Step::id);
    return found == m_steps.end() ? QModelIndex()
                                  : index(static_cast<int>(std::distance(m_steps.begin(), found)));
}

int StepModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_steps.size());
}

QVariant StepModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const Step &step = m_steps[index.row()];
    switch (role) {
    case Qt::DisplayRole:
        return step.title;
    case Qt::AccessibleTextRole:
        return accessibleText(step);
    case Qt::ToolTipRole:
    case SummaryRole:
        return step.status.summary;
    case IdRole:
        return step.id;
    case StateRole:
        return QVariant::fromValue(step.status.state);
    case CurrentRole:
        return step.isCurrent;
    case IconRole:
        return step.icon;
    case HeadingRole:
        return step.heading;
    case PendingRole:
        return step.hasPendingSettings;
    default:
        return {};
    }
}

Qt::ItemFlags StepModel::flags(const QModelIndex &index) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return Qt::NoItemFlags;
    return m_steps[index.row()].isReachable ? Qt::ItemIsEnabled | Qt::ItemIsSelectable
                                            : Qt::ItemIsSelectable;
}

} // namespace das
