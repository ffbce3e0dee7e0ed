#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace das {

class SandboxRun;
class SetupWizard;

/// A banner above every page that shows the state of the local trial cluster (sandbox). Its button
/// opens or ends the sandbox. The banner is hidden while there is no sandbox.
class SandboxBanner : public QWidget {
    Q_OBJECT

public:
    explicit SandboxBanner(SetupWizard &wizard);

private:
    void openSandboxPlan();
    void onButtonClicked();
    void refresh();

    SetupWizard &m_wizard;
    SandboxRun &m_sandbox;
    QLabel *m_text;
    QPushButton *m_button;
};

} // namespace das
