#pragma once

/// \file
/// Answers the dialogs in which a run asks its questions, while the run waits in its worker thread.

#include "review/reviewdialog.h"
#include "support/literals.h"
#include "support/simulateduser.h"

#include <QApplication>
#include <QDir>
#include <QInputDialog>
#include <QLabel>
#include <QPushButton>
#include <QTest>
#include <QTextEdit>

namespace das::test {

/// Waits for a modal dialog of the type `Dialog`. Returns nullptr if none opens.
template <typename Dialog>
Dialog *waitForDialog(int timeoutMs = kBackgroundWorkTimeoutMs)
{
    const auto find = [] { return qobject_cast<Dialog *>(QApplication::activeModalWidget()); };
    return QTest::qWaitFor([&find] { return find() != nullptr; }, timeoutMs) ? find() : nullptr;
}

/// Returns the summary that the Review page or the review dialog `parent` shows.
inline QString reviewSummaryIn(const QWidget &parent)
{
    return parent.findChild<QTextEdit *>(u"reviewSummary"_s)->toPlainText();
}

/// Saves a screenshot of `dialog` as screenshots/NAME.png in the working folder.
inline void saveDialogScreenshot(QDialog &dialog, const QString &name)
{
    QCoreApplication::processEvents();
    QDir().mkpath(u"screenshots"_s);
    dialog.grab().save(u"screenshots/%1.png"_s.arg(name));
}

/// Waits for the review of a run, and answers it with the keyboard. Returns its question and its
/// summary, or an empty string if no review is shown.
inline QString answerReview(bool accepts, int timeoutMs = kBackgroundWorkTimeoutMs)
{
    auto *dialog = waitForDialog<ReviewDialog>(timeoutMs);
    if (dialog == nullptr)
        return {};
    const QString text =
        dialog->findChild<QLabel *>(u"reviewQuestion"_s)->text() + u'\n' + reviewSummaryIn(*dialog);
    if (accepts)
        QTest::keyClick(dialog->findChild<QPushButton *>(u"acceptReviewButton"_s), Qt::Key_Space);
    else
        QTest::keyClick(dialog, Qt::Key_Return); // The default button must be the one that cancels.
    return text;
}

/// Waits for the review of an undo, and selects its consent to undo a first deployment. Returns
/// false if the review does not ask for that.
inline bool consentToRemoval()
{
    const auto *dialog = waitForDialog<ReviewDialog>();
    auto *consent = dialog == nullptr
                        ? nullptr
                        : dialog->findChild<QAbstractButton *>(u"reviewRiskCheck-remove-cluster"_s);
    if (consent != nullptr)
        consent->click();
    return consent != nullptr;
}

/// Waits for a question for a password, and enters `password`, or cancels if that is empty. Returns
/// the question, or an empty string if none is asked.
inline QString answerPasswordQuestion(const QString &password)
{
    auto *dialog = waitForDialog<QInputDialog>();
    if (dialog == nullptr)
        return {};
    const QString label = dialog->labelText();
    dialog->setTextValue(password);
    dialog->done(password.isEmpty() ? QDialog::Rejected : QDialog::Accepted);
    return label;
}

} // namespace das::test
