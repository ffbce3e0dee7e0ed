#pragma once

#include "frame/widgets/checklist.h"

namespace das {

class CauseList;
class ConnectionTests;
class CostView;
class DeployTarget;
class DeviationList;
class MissingView;
class PasswordChange;
class PlanPage;
class PlanSession;
struct Readiness;
struct Review;

/// The panel of the Review page whose heading says whether the nodes will start. It has one line
/// for each cause among the test results, the plan's issues and the rows of the way to deploy, and
/// the list "Is this intended?". What the MissingView lists has no line.
///
/// A row whose only action is a link leads there. Any other row with a detail, a button or a field
/// is among the detailedRows(), and its line leads to those.
class ReadinessPanel : public QWidget {
    Q_OBJECT

public:
    ReadinessPanel(PlanSession &session, PlanPage &page, const MissingView &missing);

    CostView &costs() const { return *m_costs; }

    /// Folds the passed tests into one line again.
    void reset() { m_showsPassedServices = false; }
    /// Renews the rows for a deployment by `target`. Pass true for `showsRemarks` if no summary
    /// shows the remarks of its comparison.
    void refresh(DeployTarget &target, bool showsRemarks);

    /// Returns the rows of the last refresh(), with the errors and warnings first.
    const QList<CheckRow> &rows() const { return m_rows; }
    /// Returns the rows that need more room than a line.
    QList<CheckRow> detailedRows() const;
    /// Returns the titles of the failed tests. Unlike other errors, they do not disable the main
    /// button.
    const QStringList &failedTests() const { return m_failedTests; }
    /// Returns a text such as "1 warning, 2 questions", or an empty string if there are none.
    QString problemCountText() const;
    /// Returns the problems of the services, without their links, and with the errors first. If
    /// `includesUntested` is true, it also warns of untested services.
    QList<CheckRow> unmetNeeds(bool includesUntested) const;

signals:
    /// Emitted when refresh() would show other rows.
    void changed();
    void testRequested();
    void detailsRequested();
    /// Emitted when the user asks for the field of the password `name` in the MissingView.
    void passwordRequested(const QString &name);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void arrangeWidgets();
    QList<CheckRow> rowsForServices(const Readiness &readiness, bool createsDatabases);
    QList<CheckRow> rowsForPasswordsOfNodes(const Readiness &readiness, const Review &comparison);
    CheckRow rowForPasswordChange();
    QList<CheckRow> rowsForComparison(const Review &comparison, bool showsRemarks);
    QList<CheckRow> rowsForIssues(QList<Issue> issues) const;
    QList<CheckRow> rowsOfTarget(DeployTarget &target) const;
    QList<CheckRow> withPassedServicesFolded(QList<CheckRow> rows);
    void showRows(const QList<CheckRow> &blockingRows, QList<CheckRow> rows);
    void showDeviations();
    QString headingForErrors(const QList<CheckRow> &testRows) const;
    QString headingWithoutErrors(const QList<CheckRow> &rows) const;
    void showTestState(const QString &heading);

    PlanSession &m_session;
    PlanPage &m_page;
    ConnectionTests &m_tests;
    const MissingView &m_missing;
    CostView *m_costs;
    QLabel *m_heading;
    CauseList *m_problemList;
    DeviationList *m_deviations;
    QWidget *m_divider;
    CauseList *m_resultList;
    SecondaryLabel *m_statusLabel;
    QPushButton *m_testButton;
    /// The popover that asks for a new password. It is null until first used.
    PasswordChange *m_passwordChangePopover = nullptr;
    QList<CheckRow> m_rows;
    QList<CheckRow> m_needs; ///< The rows of the services and their passwords.
    QStringList m_failedTests;
    bool m_isTesting = false;
    bool m_showsPassedServices = false;
};

} // namespace das
