#pragma once

/// \file
/// Declares the file dialogs and message boxes of the wizard. Pages reach them through
/// PlanPage::dialogs(), and the tests substitute a subclass that gives scripted answers.
#include "base/support/result.h"
#include "frame/widgets/fieldhelp.h"

#include <QObject>
#include <QPointer>
#include <QString>
#include <QWidget>

#include <functional>

namespace das {

enum class SaveAnswer : quint8 { Save, CloseWithoutSaving, KeepEditing };
enum class MoveAnswer : quint8 { Move, NewCluster, Cancel };

/// Opens the wizard's modal dialogs. Each function returns immediately and passes the user's answer
/// to a callback later, so that no nested event loop runs.
class Dialogs : public QObject {
    Q_OBJECT

public:
    /// Receives the path that the user chose. It is not called if the user cancels the dialog.
    using PathCallback = std::function<void(const QString &path)>;

    explicit Dialogs(QWidget *window);

    /// Asks the user to choose an existing file. `fileCategory` names the kind of file ("plans",
    /// "packs" or "jars"); the dialog starts in the folder that was last used for that kind.
    virtual void openFile(const QString &title, const QString &filter, const QString &fileCategory,
                          const PathCallback &callback);
    /// Asks the user to choose one or more existing files, as openFile() does.
    virtual void openFiles(const QString &title, const QString &filter, const QString &fileCategory,
                           const std::function<void(const QStringList &paths)> &callback);
    virtual void saveFile(const QString &title, const QString &filter, const QString &fileCategory,
                          const QString &suggestedName, const PathCallback &callback);
    virtual void chooseFolder(const QString &title, const QString &fileCategory,
                              const PathCallback &callback);
    /// Asks whether to save the unsaved changes of the plan `planName` before closing it.
    virtual void askToSave(const QString &planName,
                           const std::function<void(SaveAnswer)> &callback);
    /// Asks whether "Save plan as" is to move the plan `planName`, or to start a second cluster.
    virtual void askToMove(const QString &planName,
                           const std::function<void(MoveAnswer)> &callback);
    /// Asks a question with two buttons, whose texts should be verbs. `callback` receives true if
    /// the user clicks the button labelled `acceptText`.
    virtual void ask(const QString &text, const QString &detail, const QString &acceptText,
                     const QString &rejectText, const std::function<void(bool)> &callback);
    /// Asks the user to confirm an action that overwrites, discards or stops something. The default
    /// button is the one that cancels, so that neither Enter nor Escape starts the action.
    virtual void confirm(const QString &text, const QString &detail, const QString &acceptText,
                         const QString &rejectText, const std::function<void(bool)> &callback);
    /// Asks for a password. `callback` receives an empty string if the user cancels.
    virtual void askForPassword(const QString &label, const QString &acceptText,
                                const std::function<void(QString)> &callback);
    virtual void showText(const QString &text, const QString &detail);
    /// Shows the help of a page: `text`, the help of each field, and a link to the user's guide.
    virtual void showHelp(const QString &title, const QString &text,
                          const QList<FieldHelp> &fields);
    /// Opens the first page of the user's guide.
    void showGuide();
    /// Opens the file at `path` with the desktop's browser, or reports why that is not possible.
    void openInBrowser(const QString &path);
    virtual void showError(const QString &text, const Error &error);

private:
    QPointer<QWidget> m_window;
};

} // namespace das
