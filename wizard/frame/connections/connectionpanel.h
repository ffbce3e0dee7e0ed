#pragma once

#include "frame/session/connectiontests.h"
#include "frame/widgets/checklist.h"

#include <optional>

namespace das {

/// The panel "Connection" beside the form of a service page. It runs the page's connection tests,
/// and lists their results together with the plan's issues that no field of the form shows.
class ConnectionPanel : public CheckPanel {
    Q_OBJECT

public:
    /// `probeNames` are the kinds of connection test to run, such as "hbase".
    ConnectionPanel(PlanSession &session, QStringList probeNames);

    /// Lists the issues of the settings at or below `settingPathPrefixes`, such as "hosts".
    void setIssueSettings(const QStringList &settingPathPrefixes);
    /// Lists `rows` too, which concern neither an issue nor a test.
    void setOtherRows(const QList<CheckRow> &rows);
    /// Sets whether the plan uses the service. If it does not, the panel has no button, and is
    /// visible only while it lists an issue.
    void setServiceUsed(bool isUsed);
    /// Starts the tests unless they are running. If a password is missing, emits fieldRequested()
    /// instead.
    void startTests();
    /// Shows the failure of an action as the first row, until the plan or a password changes or the
    /// user starts a test.
    void showError(const QString &title, const QString &detail);
    void clearError();
    ConnectionTestCounts counts() const { return m_connectionTests.counts(m_probeNames); }

signals:
    /// Asks the page to focus the field of a setting, such as "svn/password".
    void fieldRequested(const QString &planKey);
    /// Emitted when the user clicks the button that creates the tables in the empty databases.
    void createTablesRequested();

private:
    ConnectionPanel(PlanSession &session, QStringList probeNames, QPushButton *testButton);
    void startOrStopTests();
    void refresh();
    QList<CheckRow> issueRows();
    CheckAction issueAction(const Issue &issue);
    QList<CheckRow> testRows();
    QList<CheckAction> problemActions(const ProbeReport &problem);
    CheckRow untestedRow() const;
    void announceChanges(const QList<CheckRow> &issues, bool hasTestEnded);

    PlanSession &m_session;
    ConnectionTests &m_connectionTests;
    QStringList m_probeNames;
    QStringList m_issueSettings;
    QPushButton *m_testButton;
    std::optional<CheckRow> m_errorRow;
    QList<CheckRow> m_otherRows;
    /// The titles of the plan's issues that a screen reader has already announced.
    QStringList m_announcedIssues;
    bool m_isServiceUsed = true;
    bool m_isTestRunning = false;
};

} // namespace das
