#include "frame/window/wizardwindow.h"

#include "base/support/languages.h"
#include "frame/session/plansession.h"
#include "frame/window/setupwizard.h"

#include <QApplication>
#include <QLocale>
#include <QSettings>

namespace das {

namespace {

const QString kLanguageSettingsKey = u"window/language"_s;

} // namespace

QString savedLanguageCode()
{
    return QSettings().value(kLanguageSettingsKey).toString();
}

void applySavedLanguage()
{
    const QString savedCode = savedLanguageCode();
    // Fall back to a supported language if this version of the program has no translation for the
    // saved language or the system language.
    useLanguage(bestSupportedLanguage(savedCode.isEmpty() ? QLocale::system().uiLanguages()
                                                          : QStringList(savedCode)),
                BidiIsolation::On);
    QApplication::setLayoutDirection(QLocale().textDirection());
}

WizardWindow::WizardWindow(PlanSession &session, WindowContents contents)
    : m_session(session),
      m_contents(std::move(contents)),
      m_wizard(createWizard())
{
}

WizardWindow::~WizardWindow() = default;

std::unique_ptr<SetupWizard> WizardWindow::createWizard()
{
    auto wizard = std::make_unique<SetupWizard>(m_session, m_contents);
    // The connection is queued because setLanguage() destroys the menu that emits the signal.
    connect(wizard.get(), &SetupWizard::languageChosen, this, &WizardWindow::setLanguage,
            Qt::QueuedConnection);
    return wizard;
}

void WizardWindow::setLanguage(const QString &code)
{
    if (m_wizard->isNavigationBlocked())
        return;
    QSettings().setValue(kLanguageSettingsKey, code);
    applySavedLanguage();
    m_session.issues().translate();
    const QString step = m_wizard->currentStepId();
    const QByteArray geometry = m_wizard->saveGeometry();
    std::unique_ptr<SetupWizard> oldWizard = std::exchange(m_wizard, createWizard());
    m_wizard->restoreGeometry(geometry);
    m_wizard->goToStep(step);
    if (oldWizard->isStartPageShown())
        m_wizard->showStartPage();
    // Show the new window before the old one is destroyed, because Qt quits with its last window.
    m_wizard->setVisible(oldWizard->isVisible());
}

} // namespace das
