#pragma once

#include "page/planpage.h"

namespace das {

class ChoiceCard;
class ConnectionPanel;
class Form;
class FormRow;
class PathList;

/// How what is deployed on one node reaches the others: through Subversion, or not at all.
class DeploymentSyncPage : public PlanPage {
    Q_OBJECT

public:
    explicit DeploymentSyncPage(PlanSession &session);

    StepStatus status() const override;
    bool focusField(const QString &where) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    void addCards();
    void addRepositoryRows();
    void addJarRow();
    void addCommitterRow();
    void choose(SyncKind kind);
    void addClientJar();

    Form *m_form;
    ChoiceCard *m_svn = nullptr;
    ChoiceCard *m_none = nullptr;
    QList<QWidget *> m_svnParts; ///< what only Subversion needs
    PathList *m_jars = nullptr;
    ConnectionPanel *m_connection = nullptr;
};

} // namespace das
