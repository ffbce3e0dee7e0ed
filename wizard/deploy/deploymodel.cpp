#include "deploy/deploymodel.h"

#include "support/literals.h"

namespace das {

namespace {

QString stateIconOf(const DeployRow &row)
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

QString stateTextOf(const DeployRow &row)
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

DeployModel::DeployModel(const QString &nameTitle, const QList<RowColumn<DeployRow>> &moreColumns,
                         QObject *parent)
    : RowsModel(QList<RowColumn<DeployRow>>{{nameTitle, &DeployRow::name},
                                            {tr("State"), stateTextOf, stateIconOf, stateTextOf}} +
                    moreColumns,
                parent)
{
}

void DeployModel::setWriting(int row)
{
    setStates([row](int at) {
        return at < row    ? DeployState::Done
               : at == row ? DeployState::Writing
                           : DeployState::Waiting;
    });
}

void DeployModel::setAll(DeployState state)
{
    setStates([state](int /*at*/) { return state; });
}

void DeployModel::setStates(const std::function<DeployState(int)> &stateOf)
{
    QList<DeployRow> changed = rows();
    int at = 0;
    for (DeployRow &row : changed) {
        if (row.state == DeployState::LeftOut)
            continue;
        row.state = stateOf(at++);
        row.text.clear();
    }
    setRows(changed);
}

} // namespace das
