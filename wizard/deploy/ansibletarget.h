#pragma once

#include "deploy/foldertarget.h"

namespace das {

/// Inventory, variables, playbooks and bundles without passwords, as `das-setup ansible` writes
/// them.
class AnsibleTarget : public FolderTarget {
    Q_OBJECT

public:
    AnsibleTarget(PlanPage &page, PlanSession &session);

    bool needsPasswords() const override { return false; }
    QString action() const override;
    QString countText(int n) const override;

protected:
    QList<DeployRow> rows() const override;
    Work work(const QString &folder, OtherPlanFiles otherPlan) const override;
    DeployMessage planned() const override;
    DeployMessage written(const QString &size) const override;
};

} // namespace das
