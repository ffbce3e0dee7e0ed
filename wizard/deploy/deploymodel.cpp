#include "deploy/deploymodel.h"

#include "support/literals.h"

namespace das {

namespace {

QString deployStateIcon(const DeployRow &row)
{
    switch (row.state) {
    case DeployState::Writing:
        return u"running"_s;
    case DeployState::Done:
        return u"ok"_s;
    case DeployState::Failed:
        return u"error"_s;
    case DeployState::Warned:
        return u"warning"_s;
    case DeployState::LeftOut:
        return u"skipped"_s;
    case DeployState::Planned:
    case DeployState::Waiting:
        break;
    }
    return u"todo"_s;
}

QString deployStateText(const DeployRow &row)
{
    if (!row.text.isEmpty())
        return row.text;
    switch (row.state) {
    case DeployState::Waiting:
        return DeployModel::tr("waiting");
    case DeployState::Writing:
        return DeployModel::tr("in progress");
    case DeployState::Done:
        return DeployModel::tr("done");
    case DeployState::Failed:
        return DeployModel::tr("skipped");
    case DeployState::Planned:
    case DeployState::Warned:
    case DeployState::LeftOut:
        break;
    }
    return {};
}

} // namespace

DeployModel::DeployModel(const QString &nameTitle,
                         const QList<RowsModelColumn<DeployRow>> &extraColumns, QObject *parent)
    : RowsModel(QList<RowsModelColumn<DeployRow>>{{nameTitle, &DeployRow::name},
                                                  {tr("State"), deployStateText, deployStateIcon,
                                                   deployStateText}} +
                    extraColumns,
                parent)
{
}

void DeployModel::setRowInProgress(int row)
{
    setStates([row](int position) {
        return position < row    ? DeployState::Done
               : position == row ? DeployState::Writing
                                 : DeployState::Waiting;
    });
}

void DeployModel::setStateOfAllRows(DeployState state)
{
    setStates([state](int /*at*/) { return state; });
}

void DeployModel::setStates(const std::function<DeployState(int)> &stateForRow)
{
    QList<DeployRow> changed = rows();
    int position = 0;
    for (DeployRow &row : changed) {
        if (row.state == DeployState::LeftOut)
            continue;
        row.state = stateForRow(position++);
        row.text.clear();
    }
    setRows(changed);
}

} // namespace das
