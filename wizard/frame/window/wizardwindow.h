#pragma once

#include "frame/window/windowcontents.h"

#include <QObject>

#include <memory>

namespace das {

class PlanSession;

/// Returns the code of the language that the user chose, or an empty string for the system
/// language.
QString savedLanguageCode();
/// Applies savedLanguageCode() to the application's translations and layout direction.
void applySavedLanguage();

/// Owns the SetupWizard of a session, and recreates it when the user chooses another language. The
/// new window shows the same step and has the same geometry.
class WizardWindow : public QObject {
    Q_OBJECT

public:
    WizardWindow(PlanSession &session, WindowContents contents);
    ~WizardWindow() override;

    SetupWizard &wizard() const { return *m_wizard; }
    /// Saves the language in QSettings and recreates the window. Does nothing while navigation is
    /// blocked.
    void setLanguage(const QString &code);

private:
    std::unique_ptr<SetupWizard> createWizard();

    PlanSession &m_session;
    WindowContents m_contents;
    std::unique_ptr<SetupWizard> m_wizard;
};

} // namespace das
