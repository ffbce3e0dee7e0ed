#pragma once

#include "deploy/foldertarget.h"

class QCheckBox;

namespace das {

/// One bundle for each node, and the folder of the whole cluster, as `das-setup bundle` writes
/// them.
class BundlesTarget : public FolderTarget {
    Q_OBJECT

public:
    BundlesTarget(PlanPage &page, PlanSession &session);

    void refresh() override;
    QString action() const override;
    /// The mail that goes with the zips.
    QString listText() const override;
    QString countText(int n) const override;

protected:
    QList<DeployRow> rows() const override;
    Work work(const QString &folder, OtherPlanFiles otherPlan) const override;
    DeployMessage planned() const override;
    DeployMessage written(const QString &size) const override;

private:
    QCheckBox *m_whole;
};

} // namespace das
