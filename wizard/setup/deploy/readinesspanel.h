#pragma once

#include "frame/widgets/checklist.h"

#include <QMap>

namespace das {

class ConnectionTests;
class DeployRisks;
class DeployTarget;
class DeviationList;
class MissingJars;
class PasswordChange;
class PasswordField;
class PlanPage;
class PlanSession;
struct Readiness;
struct ReadinessRow;
struct Review;

/// The panel of the Review page whose heading says whether the nodes will start. It shows the
/// Readiness of the plan, the plan's issues, and what the chosen way to deploy still needs, each
/// with its button or field. The list "Is this intended?" follows.
class ReadinessPanel : public CheckPanel {
    Q_OBJECT

public:
    ReadinessPanel(PlanSession &session, PlanPage &page);

    /// Hides the password fields and the passed tests, and clears the confirmations.
    void reset();
    /// Renews the rows for a deployment by `target`. `comparison` may be nullptr. Pass true for
    /// `showsRemarks` if no summary shows the remarks of the comparison.
    void refresh(DeployTarget &target, const Review *comparison, bool showsRemarks);
    /// Returns what the user must still do in this panel, or an empty string.
    QString reasonNotReady() const;
    /// Returns the errors and warnings of the last refresh(), also those that the list leaves out.
    const QList<CheckRow> &problems() const { return m_problems; }
    /// Returns the titles of the failed tests. Unlike other errors, they do not disable the main
    /// button.
    const QStringList &failedTests() const { return m_failedTests; }
    /// Returns the number of values in "Is this intended?". They are not among the problems().
    int deviationCount() const;
    /// Returns the problems of the services and the jars, without their buttons and fields, and
    /// with the errors first. If `includesUntested` is true, it also warns of untested services.
    QList<CheckRow> unmetNeeds(bool includesUntested) const;

signals:
    /// Emitted when refresh() would show other rows, or when reasonNotReady() has changed.
    void changed();
    void testRequested();

private:
    ReadinessPanel(PlanSession &session, PlanPage &page, QPushButton *testButton);
    QList<CheckRow> rowsForServices(const Readiness &readiness, bool createsDatabases);
    void offerPassword(CheckRow &row, const ReadinessRow &service);
    void addPasswordField(CheckRow &row, const QString &name);
    QList<CheckRow> rowsForOtherPasswords(const QList<CheckRow> &serviceRows);
    QList<CheckRow> rowsForPasswordsOfNodes(const Readiness &readiness, const Review &comparison);
    CheckRow rowForPasswordChange();
    QList<CheckRow> rowsForComparison(const Review &comparison, bool showsRemarks);
    CheckRow rowForIssue(const Issue &issue);
    QList<CheckRow> rowsForIssues(const QList<Issue> &issues);
    QList<CheckRow> withPassedServicesFolded(QList<CheckRow> rows);
    void showRows(const QList<CheckRow> &blockingRows, QList<CheckRow> rows);
    QString headingForErrors(const QList<CheckRow> &testRows);
    QString headingWithoutErrors(const QList<CheckRow> &rows, const DeployTarget &target) const;
    void showTestState(const QString &heading);

    PlanSession &m_session;
    PlanPage &m_page;
    ConnectionTests &m_tests;
    QPushButton *m_testButton;
    MissingJars *m_jars;
    DeployRisks *m_risks;
    DeviationList *m_deviations;
    /// The popover that asks for a new password. It is null until first used.
    PasswordChange *m_passwordChangePopover = nullptr;
    QMap<QString, PasswordField *> m_passwordFields; ///< The fields by password name.
    /// The passwords whose fields are shown. A field stays, because the user may be typing in it.
    QStringList m_requestedPasswordNames;
    QList<CheckRow> m_needs; ///< The rows of the services and the jars.
    QList<CheckRow> m_problems;
    QStringList m_failedTests;
    bool m_isTesting = false;
    bool m_showsPassedServices = false;
};

/// Returns the request to enter the password `name`, such as "Enter the Subversion password".
QString passwordRequestText(const ClusterPlan &plan, const QString &name);

} // namespace das
