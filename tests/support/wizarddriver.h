#pragma once

#include "frame/page/dialogs.h"
#include "frame/session/plansession.h"
#include "frame/window/setupwizard.h"
#include "setup/changes/reviewtabs.h"
#include "support/testedwindow.h"

#include <QString>
#include <QTemporaryDir>
#include <QTest>

#include <optional>

namespace das {
class PlannedChanges;
} // namespace das

namespace das::test {

/// Replaces the wizard's dialogs, and answers each dialog immediately with the preset values.
class FakeDialogs : public Dialogs {
    Q_OBJECT

public:
    FakeDialogs() : Dialogs(nullptr) {}

    void openFile(const QString &title, const QString &filter, const QString &fileCategory,
                  const PathCallback &answer) override;
    void openFiles(const QString &title, const QString &filter, const QString &fileCategory,
                   const std::function<void(const QStringList &)> &answer) override;
    void saveFile(const QString &title, const QString &filter, const QString &fileCategory,
                  const QString &proposedFileName, const PathCallback &answer) override;
    void chooseFolder(const QString &title, const QString &fileCategory,
                      const PathCallback &answer) override;
    void askToSave(const QString &planName, const std::function<void(SaveAnswer)> &answer) override;
    void askToMove(const QString &planName, const std::function<void(MoveAnswer)> &answer) override;
    void ask(const QString &text, const QString &detail, const QString &acceptText,
             const QString &rejectText, const std::function<void(bool)> &answer) override;
    void confirm(const QString &text, const QString &detail, const QString &acceptText,
                 const QString &rejectText, const std::function<void(bool)> &callback) override;
    void showText(const QString &text, const QString &detail) override;
    void showHelp(const QString &title, const QString &text,
                  const QList<FieldHelp> &fields) override;

    QString path; ///< The answer to file and folder dialogs. An empty path cancels the dialog.
    SaveAnswer savePromptAnswer = SaveAnswer::KeepEditing;
    MoveAnswer moveAnswer = MoveAnswer::Move;
    bool shouldAcceptQuestions = true;
    QStringList shownDialogTexts; ///< The titles or texts of all dialogs that were requested.
    QStringList
        confirmationQuestions; ///< The texts of the questions that were asked with confirm().
};

/// Redirects the program's settings and data to a temporary folder. Create this object before any
/// code reads the settings.
class TemporarySettings {
public:
    TemporarySettings();

    QString path(const QString &name) const { return m_folder.filePath(name); }

private:
    QTemporaryDir m_folder;
};

/// Shows the wizard and operates its widgets by object name. Connection tests are disabled, so the
/// wizard does not connect to the plan's servers.
class WizardDriver {
public:
    /// Shows the window of testedWindowContents(), or one with only `pages`.
    explicit WizardDriver(const ClusterPlan &plan = {}, const QList<PageEntry> &pages = {});

    PlanSession &session() { return m_session; }
    const WindowContents &contents() const { return *m_contents; }
    SetupWizard &wizard() { return m_wizard; }
    FakeDialogs &dialogs() { return m_dialogs; }
    /// Returns the comparison of the Review page.
    PlannedChanges &plannedChanges();
    TemporarySettings &files() { return m_settings; }

    /// Returns the widget with the object name `name`, searching the current page first. Fails the
    /// test and returns nullptr if no such widget exists.
    template <typename Widget = QWidget>
    Widget *find(const QString &name)
    {
        auto *widget = qobject_cast<Widget *>(findWidget(name));
        if (widget == nullptr)
            QTest::qFail(qPrintable(QStringLiteral("no widget ") + name), __FILE__, __LINE__);
        return widget;
    }

    /// Replaces the text of the field `name` by typing `text`, and presses Tab.
    void fill(const QString &name, const QString &text);
    void click(const QString &name);
    /// Clicks a tab of the Review page, as soon as the page offers it.
    void showTab(ReviewTab tab);
    /// Clicks the tab of the Review page that contains `widget`, unless that is in sight.
    void showTabOf(const QWidget &widget);
    /// Gives the plan a copy of its sample pack under the name for which no jars are needed.
    void usePackThatNeedsNoJars();
    void next();
    void clickBack();
    bool isNextEnabled();
    QString step() const { return m_wizard.currentStepId(); }
    /// Returns the text next to the Next button that explains why it is disabled; may be empty.
    QString reason();
    /// Returns the title of the current page. For History, this is the headline of its message.
    QString headline();
    /// Returns the sentences below the headline, with the rows of all visible lists and boxes.
    QString detail();
    /// Waits until detail() contains `text`. The test fails if that does not happen.
    void waitForDetail(const QString &text);
    /// Saves a screenshot of the window as screenshots/NAME.png in the working folder.
    void saveScreenshot(const QString &name);

private:
    QWidget *findWidget(const QString &name);

    TemporarySettings m_settings;
    PlanSession m_session;
    FakeDialogs m_dialogs;
    std::shared_ptr<const WindowContents> m_contents = testedWindowContents(m_session);
    SetupWizard m_wizard;
};

} // namespace das::test
