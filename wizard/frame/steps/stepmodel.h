#pragma once

#include "frame/steps/stepnames.h"
#include "frame/steps/stepstatus.h"

#include <QAbstractListModel>
#include <QList>
#include <QString>

namespace das {

/// One row of the list of steps in the side panel.
struct Step {
    QString id = {};
    QString title = {};
    StepStatus status = {};
    bool isReachable = false;
    bool isCurrent = false;
    /// The name of the page's icon. Only a step without an icon shows its number and its summary.
    QString icon = {};
    QString heading = {}; ///< The heading above the row, if a group of pages begins with it.
    bool hasPendingSettings = false;

    bool operator==(const Step &) const = default;
};

/// The model of the list of steps in the side panel.
class StepModel : public QAbstractListModel {
    Q_OBJECT

public:
    enum Role : int {
        IdRole = Qt::UserRole,
        StateRole,
        SummaryRole,
        CurrentRole,
        IconRole,
        HeadingRole,
        PendingRole
    };

    using QAbstractListModel::QAbstractListModel;

    void setSteps(const QList<Step> &steps);
    QModelIndex indexOfStep(const QString &id) const;

    int rowCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;

private:
    QList<Step> m_steps;
};

} // namespace das
