#include "deploy/deploymodel.h"

#include "support/literals.h"

namespace das {

namespace {

QString deployStateIcon(const DeployRow &row)
{
    if (row.state == DeployState::Failed)
        return u"error"_s;
    return row.state == DeployState::LeftOut ? u"skipped"_s : u"todo"_s;
}

QString changedFileCountText(const DeployRow &row)
{
    return row.files > 0 ? QString::number(row.files) : QString();
}

} // namespace

DeployModel::DeployModel(QObject *parent)
    : RowsModel({{tr("Node"), &DeployRow::name},
                 {tr("State"), &DeployRow::text, deployStateIcon, &DeployRow::text},
                 {.title = tr("Files"), .text = changedFileCountText},
                 {.title = tr("Folder on this computer"),
                  .text = &DeployRow::path,
                  .toolTip = &DeployRow::path},
                 {.title = {}}},
                parent)
{
}

} // namespace das
