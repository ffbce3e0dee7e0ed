#include "frame/window/wizardactions.h"

#include "base/support/languages.h"
#include "frame/look/desktoplook.h"
#include "frame/page/planpage.h"
#include "frame/session/plansession.h"
#include "frame/session/recentplans.h"
#include "frame/window/planfiles.h"
#include "frame/window/setupwizard.h"
#include "frame/window/wizardpages.h"
#include "frame/window/wizardwindow.h"

#include <QActionGroup>
#include <QApplication>
#include <QFileInfo>
#include <QKeyEvent>
#include <QMenu>
#include <QShortcut>
#include <QUndoGroup>

namespace das {

namespace {

/// Stops text fields from handling Undo and Redo, so that these keys reach the plan's undo stack.
class UndoKeyFilter : public QObject {
public:
    explicit UndoKeyFilter(SetupWizard &wizard) : QObject(&wizard), m_wizard(wizard)
    {
        qApp->installEventFilter(this);
    }

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() != QEvent::ShortcutOverride)
            return false;
        const auto *key = static_cast<QKeyEvent *>(event);
        const auto *widget = qobject_cast<const QWidget *>(watched);
        const bool isUndoOrRedoKey =
            (key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo)) &&
            widget != nullptr && m_wizard.isAncestorOf(widget) && !m_wizard.isStartPageShown();
        if (isUndoOrRedoKey)
            event->ignore();
        return isUndoOrRedoKey;
    }

private:
    SetupWizard &m_wizard;
};

void focusNextWindowArea(const SetupWizard &wizard, bool forward)
{
    const QList<QWidget *> focusCycleWidgets = wizard.focusCycleWidgets();
    const QWidget *focusedWidget = QApplication::focusWidget();
    qsizetype index = focusCycleWidgets.indexOf(focusedWidget);
    if (index < 0 && focusedWidget != nullptr && wizard.currentPage()->isAncestorOf(focusedWidget))
        index = 1;
    const qsizetype count = focusCycleWidgets.size();
    QWidget *next = focusCycleWidgets[(index + (forward ? 1 : count - 1)) % count];
    if (next == wizard.currentPage())
        wizard.currentPage()->focusInitialField();
    else
        next->setFocus(Qt::ShortcutFocusReason);
}

/// Adds an action for each language, labelled in that language so that its speakers can find it.
void addLanguageActions(QMenu &menu, SetupWizard &wizard)
{
    auto *actionGroup = new QActionGroup(&menu); // The group makes the actions mutually exclusive.
    const QString chosenLanguageCode = savedLanguageCode();
    const auto addLanguageAction = [&menu, &wizard, &chosenLanguageCode,
                                    actionGroup](const QString &text, const QString &code) {
        QAction *action = actionGroup->addAction(menu.addAction(text));
        action->setCheckable(true);
        action->setChecked(code == chosenLanguageCode);
        QObject::connect(action, &QAction::triggered, &wizard,
                         [&wizard, code] { emit wizard.languageChosen(code); });
    };
    addLanguageAction(SetupWizard::tr("Same as &system"), {});
    menu.addSeparator();
    for (const Language &language : languages())
        addLanguageAction(language.name, language.code);
}

void addColourSchemeActions(QMenu &menu, SetupWizard &wizard)
{
    auto *actionGroup = new QActionGroup(&menu);
    const auto addSchemeAction = [&](const QString &text, const QString &schemeName) {
        QAction *action = actionGroup->addAction(menu.addAction(text));
        action->setCheckable(true);
        action->setChecked(schemeName == savedColourScheme());
        QObject::connect(action, &QAction::triggered, &wizard,
                         [schemeName] { setColourScheme(schemeName); });
    };
    addSchemeAction(SetupWizard::tr("Same as &system"), {});
    addSchemeAction(SetupWizard::tr("&Light"), u"light"_s);
    addSchemeAction(SetupWizard::tr("Da&rk"), u"dark"_s);
}

/// The program ends with its only window, so quitting asks the same questions as closing.
QAction *createQuitAction(SetupWizard &wizard)
{
    QAction *quit = wizard.addAction(SetupWizard::tr("&Quit"), &wizard, &QWidget::close);
    quit->setShortcuts(
        {QKeyCombination(Qt::CTRL, Qt::Key_Q), QKeyCombination(Qt::CTRL, Qt::Key_W)});
    return quit;
}

} // namespace

void addWizardActions(SetupWizard &wizard, QWidget &pages)
{
    new UndoKeyFilter(wizard);
    const auto addShortcut = [&wizard, &pages](const QKeySequence &keys, const auto &function) {
        QObject::connect(new QShortcut(keys, &pages), &QShortcut::activated, &wizard, function);
    };
    for (int i = 0; i < std::min<qsizetype>(10, wizard.stepIds().size()); ++i) {
        const auto key = static_cast<Qt::Key>(Qt::Key_0 + (i + 1) % 10);
        addShortcut(QKeyCombination(Qt::CTRL, key), [&wizard, i] { wizard.goToListedStep(i); });
    }
    addShortcut(QKeyCombination(Qt::ALT, Qt::Key_Left),
                [&wizard] { wizard.goToAdjacentStep(false); });
    addShortcut(QKeyCombination(Qt::ALT, Qt::Key_Right),
                [&wizard] { wizard.goToAdjacentStep(true); });
    addShortcut(Qt::Key_F6, [&wizard] { focusNextWindowArea(wizard, true); });
    addShortcut(QKeyCombination(Qt::SHIFT, Qt::Key_F6),
                [&wizard] { focusNextWindowArea(wizard, false); });
    addShortcut(Qt::Key_F8, [&wizard] { wizard.goToAdjacentIssue(true); });
    addShortcut(QKeyCombination(Qt::SHIFT, Qt::Key_F8),
                [&wizard] { wizard.goToAdjacentIssue(false); });
    addShortcut(QKeyCombination(Qt::CTRL, Qt::Key_T), [&wizard] {
        if (PlanPage *page = wizard.currentPage())
            page->testConnections();
    });
}

QMenu *createLanguageMenu(SetupWizard &wizard)
{
    auto *menu = new QMenu(SetupWizard::tr("&Language"), &wizard);
    addLanguageActions(*menu, wizard);
    return menu;
}

QMenu *createPlanMenu(SetupWizard &wizard, WizardPages &pages, QUndoGroup &undoGroup)
{
    PlanFiles &files = wizard.files();
    auto *menu = new QMenu(&wizard);
    const auto addMenuAction = [menu, &wizard](const QString &text, const QKeySequence &keys,
                                               const auto &function) {
        // Add the action to the wizard too, so that its shortcut works while the menu is closed.
        wizard.addAction(menu->addAction(text, keys, &wizard, function));
    };
    addMenuAction(SetupWizard::tr("&New cluster"), QKeyCombination(Qt::CTRL, Qt::Key_N),
                  [&wizard] { wizard.newPlan(); });
    addMenuAction(SetupWizard::tr("New cluster li&ke this one"), {},
                  [&files] { files.startCopy(); });
    addMenuAction(SetupWizard::tr("&Open cluster..."), QKeyCombination(Qt::CTRL, Qt::Key_O),
                  [&files] { files.open(); });
    QMenu *recentMenu = menu->addMenu(SetupWizard::tr("Open &recent cluster"));
    menu->addSeparator();
    // The plan saves itself, so this needs no menu item. The key still does what users expect.
    QObject::connect(new QShortcut(QKeySequence::Save, &wizard), &QShortcut::activated, &files,
                     &PlanFiles::save);
    addMenuAction(SetupWizard::tr("Save plan &as..."),
                  QKeyCombination(Qt::ControlModifier | Qt::ShiftModifier, Qt::Key_S),
                  [&files] { files.saveAs(); });
    menu->addSeparator();
    QAction *undo = undoGroup.createUndoAction(menu, SetupWizard::tr("Undo"));
    QAction *redo = undoGroup.createRedoAction(menu, SetupWizard::tr("Redo"));
    undo->setShortcuts(QKeySequence::Undo);
    redo->setShortcut(QKeyCombination(Qt::ControlModifier | Qt::ShiftModifier, Qt::Key_Z));
    menu->addActions({undo, redo});
    pages.addActions({undo, redo});
    menu->addSeparator();
    // The side list of a new plan lacks these pages, but somebody else may have deployed the plan.
    for (const PageEntry &page : pages.entries()) {
        if (page.section == StepSection::Operate)
            addMenuAction(page.title(), {}, [&wizard, id = page.id] { wizard.goToStep(id); });
    }
    menu->addSeparator();
    QMenu *languageMenu = createLanguageMenu(wizard);
    menu->addMenu(languageMenu);
    addColourSchemeActions(*menu->addMenu(SetupWizard::tr("A&ppearance")), wizard);
    addMenuAction(SetupWizard::tr("&Help"), Qt::Key_F1, [&wizard] { wizard.showHelp(); });
    addMenuAction(SetupWizard::tr("A&bout DAS Setup"), {}, [&wizard] { wizard.showAbout(); });
    menu->addSeparator();
    menu->addAction(createQuitAction(wizard));
    QObject::connect(menu, &QMenu::aboutToShow, languageMenu, [languageMenu, &wizard] {
        languageMenu->setEnabled(!wizard.isNavigationBlocked());
    });
    QObject::connect(menu, &QMenu::aboutToShow, recentMenu, [recentMenu, &wizard, &files] {
        recentMenu->clear();
        const QStringList paths = recentPlanPaths();
        recentMenu->setEnabled(!paths.isEmpty());
        for (const QString &path : paths) {
            QAction *action = recentMenu->addAction(QFileInfo(path).completeBaseName(), &wizard,
                                                    [&files, path] { files.open(path); });
            action->setToolTip(path);
        }
    });
    return menu;
}

} // namespace das
