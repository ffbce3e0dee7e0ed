#pragma once

#include "base/plan/urlcredentials.h"
#include "base/support/result.h"
#include "frame/widgets/inputfilter.h"

#include <QWidget>

#include <optional>

class QLabel;
class QPushButton;

namespace das {

class PlanSession;
class StateIcon;

/// Says what a page has taken from a SentInput.
struct TakenInput {
    QString summary;
    QStringList notes = {}; ///< Sentences about what was not taken.
    bool isWarning = false; ///< True if the notes name something that the user must deal with.
    /// A password for the session. The bar enters it, so that it stays out of the undo stack.
    QString passwordName = {};
    QString password = {};
};

/// Returns the result for a URL of which the page has taken `parts`, such as "host" and "port". It
/// adds the credentials of `url`, whose password is to get the name `passwordName`.
TakenInput takenFromUrl(QStringList parts, const UrlWithCredentials &url,
                        const QString &passwordName);

/// The line that says what a page has taken from a pasted text or a dropped file, with Undo.
class InputBar : public QWidget {
    Q_OBJECT

public:
    explicit InputBar(PlanSession &session);

    /// Keeps the bar in sight with these texts and a button that emits chooseRequested(), as long
    /// as it has nothing else to say. With an empty title, the bar is hidden instead.
    void setInvitation(const QString &title, const QString &detail);
    /// Calls `apply`, makes its changes of the plan one undo step, and shows its result.
    void take(const SentInput &input, const std::function<TakenInput()> &apply);
    /// Says why nothing was taken.
    void showFailure(const Error &error);

signals:
    void chooseRequested();

protected:
    void paintEvent(QPaintEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void showResult(const QString &iconName, const QString &title, const QString &detail);
    void clearResult();
    void followUndoStack();
    void enterPassword(const QString &password);
    void refresh();

    struct Texts {
        QString iconName;
        QString title;
        QString detail;
    };

    PlanSession &m_session;
    StateIcon *m_icon;
    QLabel *m_titleLabel;
    QLabel *m_detailLabel;
    QPushButton *m_chooseButton;
    QPushButton *m_undoButton;
    Texts m_invitation;
    std::optional<Texts> m_result;
    bool m_isResultUndoable = false;
    int m_undoIndex = 0; ///< The index of the undo stack after the last take(), or 0.
    QString m_passwordName;
    QString m_replacedPassword;
};

} // namespace das
