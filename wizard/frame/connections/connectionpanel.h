#pragma once

#include "frame/session/connectiontests.h"
#include "frame/steps/servicestatus.h"
#include "frame/widgets/checklist.h"

#include <QPointer>
#include <QTimer>

#include <optional>

namespace das {

/// The panel "Connection" beside the form of a service page. It runs the page's connection tests,
/// and lists their results together with the plan's issues that no field of the form shows.
///
/// The tests start by themselves when the user leaves a field of the page, or changes a choice. The
/// fields must have the same parent as the panel, or be below it.
class ConnectionPanel : public CheckPanel {
    Q_OBJECT

public:
    ConnectionPanel(PlanSession &session, ServiceIds serviceIds);

    /// Lists the issues of the settings at or below `settingPathPrefixes`, such as "hosts".
    void setIssueSettings(const QStringList &settingPathPrefixes);
    /// Lists `row` about the service's jars above the results, where those do not move it.
    void setJarRow(const std::optional<CheckRow> &row);
    /// Sets whether the plan uses the service. If it does not, the panel has no button, and is
    /// visible only while it lists an issue.
    void setServiceUsed(bool isUsed);
    /// Starts the tests unless they are running. If a password is missing, emits fieldRequested().
    void startTests();
    /// Shows the failure of an action as the first row, until the plan or a password changes or the
    /// user starts a test.
    void showError(const QString &title, const QString &detail);
    void clearError();
    ConnectionTestCounts counts() const { return m_connectionTests.counts(m_serviceIds); }
    /// Returns the status of the services that the panel tests.
    QList<ServiceStatus> services() const;

signals:
    /// Asks the page to focus the field of a setting, such as "svn/password".
    void fieldRequested(const QString &planKey);
    /// Emitted when the user clicks the button that creates the tables in the empty databases.
    void createTablesRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    ConnectionPanel(PlanSession &session, ServiceIds serviceIds, QPushButton *testButton);
    void startOrStopTests();
    bool isUserTyping() const;
    void noteEdit();
    void noteFocusChange(const QWidget *previous);
    void catchUp();
    void refresh();
    void refreshButton();
    QList<CheckRow> issueRows();
    CheckAction issueAction(const Issue &issue);
    QList<CheckRow> testRows();
    QList<CheckAction> problemActions(const ProbeReport &problem);
    QList<CheckRow> foundValueRows();
    CheckAction fixAction(const Fix &fix, const QString &objectName);
    CheckRow untestedRow() const;
    void announceChanges(const QList<CheckRow> &issues, bool hasTestEnded);

    PlanSession &m_session;
    ConnectionTests &m_connectionTests;
    ServiceIds m_serviceIds;
    QStringList m_issueSettings;
    QPushButton *m_testButton;
    std::optional<CheckRow> m_errorRow;
    std::optional<CheckRow> m_jarRow;
    /// The text field that was edited last. No test starts before the user has left it.
    QPointer<QWidget> m_editedField;
    QTimer m_catchUpTimer;
    bool m_areTestsDue = false;
    /// The titles of the plan's issues that a screen reader has already announced.
    QStringList m_announcedIssues;
    bool m_isServiceUsed = true;
    bool m_isTestRunning = false;
};

} // namespace das
