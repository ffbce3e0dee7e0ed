#include "steps/stepmodel.h"

namespace das {

namespace {

QString accessibleText(const Step &step)
{
    QStringList parts{step.title, stepStateName(step.status.state)};
    if (!step.status.summary.isEmpty())
        parts.append(step.status.summary);
    if (step.isCurrent)
        parts.append(StepModel::tr("current"));
    return parts.join(u", "_s);
}

} // namespace

void StepModel::setSteps(const QList<Step> &steps)
{
    QList<Step> rows;
    for (const Step &step : steps) {
        if (rows.isEmpty() || rows.last().section != step.section)
            rows.append({.section = step.section});
        rows.append(step);
    }
    if (!std::ranges::equal(rows, m_rows, {}, &Step::id, &Step::id)) {
        beginResetModel();
        m_rows = rows;
        endResetModel();
        return;
    }
    for (qsizetype i = 0; i < rows.size(); ++i) {
        if (m_rows[i] == rows[i])
            continue;
        m_rows[i] = rows[i];
        const QModelIndex changed = index(static_cast<int>(i));
        emit dataChanged(changed, changed);
    }
}

QModelIndex StepModel::indexOfStep(const QString &id) const
{
    const auto found = std::ranges::find(m_rows, id, &Step::id);
    const bool isStep = !id.isEmpty() && found != m_rows.end();
    return isStep ? index(static_cast<int>(found - m_rows.begin())) : QModelIndex();
}

int StepModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant StepModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const Step &step = m_rows[index.row()];
    if (step.id.isEmpty()) {
        const bool isText = role == Qt::DisplayRole || role == Qt::AccessibleTextRole;
        return isText ? sectionTitle(step.section) : QVariant();
    }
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
    default:
        return {};
    }
}

Qt::ItemFlags StepModel::flags(const QModelIndex &index) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || m_rows[index.row()].id.isEmpty())
        return Qt::NoItemFlags;
    return m_rows[index.row()].isReachable ? Qt::ItemIsEnabled | Qt::ItemIsSelectable
                                           : Qt::ItemIsSelectable;
}

} // namespace das
