#pragma once

/// \file
/// The wizard's page for the deployment synchronizer, which copies deployed artifacts between
/// nodes. The page table in wizard/setup/window/setuppages.cpp creates the page.

#include "frame/page/planpage.h"

namespace das {

class ChoiceCard;
class ConnectionPanel;
class Form;
class FormRow;
class InputBar;
class PathList;
struct SentInput;

/// Lets the user choose whether deployed artifacts reach the other nodes through Subversion, and
/// edits the repository settings.
class DeploymentSyncPage : public PlanPage {
    Q_OBJECT

public:
    explicit DeploymentSyncPage(PlanSession &session);

    StepStatus status() const override;
    bool focusField(const QString &settingPath) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    bool takeInput(const SentInput &input);
    void addSyncKindCards();
    void addRepositoryRows();
    void addJarRow();
    void addSvnCommitNodeRow();
    void setSyncKind(DeploymentSyncKind kind);
    void addSvnClientLibrary();

    InputBar *m_inputBar;
    Form *m_form = nullptr;
    QLineEdit *m_urlEdit = nullptr;
    FormRow *m_plainHttpRow = nullptr;
    ChoiceCard *m_svnCard = nullptr;
    ChoiceCard *m_noSyncCard = nullptr;
    QList<QWidget *> m_svnWidgets; ///< The widgets that are visible only if Subversion is chosen.
    PathList *m_svnLibraryList = nullptr;
    ConnectionPanel *m_connectionTestPanel = nullptr;
};

} // namespace das
