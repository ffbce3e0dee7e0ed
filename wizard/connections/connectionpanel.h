#pragma once

#include "connections/connectionrows.h"

#include <QWidget>

class QPushButton;

namespace das {

class ConnectionResults;
class Form;
class SecondaryLabel;

/// Configures which connection tests a ConnectionPanel runs and how it shows their results.
struct ConnectionPanelOptions {

    /// The kinds of connection test (probes) to run, by name, such as "hbase".
    QStringList probes;
    /// If true, the panel groups the results by server. If false, it lists every test step.
    bool groupsResultsByServer = false;
    /// A sentence that is appended to the status line after a connection test, such as "Nothing was
    /// changed."
    QString nothingChangedMessage;
    /// An optional function that builds the result rows. If it is set, the panel does not build its
    /// own rows for each server or test step.
    std::function<QList<ConnectionResultRow>(const QList<ConnectionTest> &)> makeRows = {};
};

/// Shows the "Test connection" button, a status line and the results of the connection tests.
class ConnectionPanel : public QWidget {
    Q_OBJECT

public:
    ConnectionPanel(PlanSession &session, ConnectionPanelOptions options,
                    QWidget *parent = nullptr);

    /// Adds the panel to `form`, and makes the form scroll to the panel when a test starts. The
    /// form scrolls there again when the test ends, unless the focus has left the panel.
    void addTo(Form &form);
    /// Starts the tests unless they are running. If a password is missing, emits
    /// passwordRequired() instead.
    void startTests();
    /// Shows `note` in the status line until the next test starts.
    void showNote(const QString &note);
    ConnectionTestCounts counts() const { return m_connectionTests.counts(m_options.probes); }
    QPushButton *button() const { return m_testButton; }

signals:
    void testsStarted();
    void testsEnded();
    /// Emitted when a test cannot start without a password. `passwordFieldKey` identifies the
    /// password field, such as "deploymentSync/password".
    void passwordRequired(const QString &passwordFieldKey);
    /// Emitted when the user clicks the button that creates the missing `databases`.
    void createDatabasesRequested(const QStringList &databases);
    /// Emitted when the user clicks the button that creates the tables in the empty databases.
    void createTablesRequested();

private:
    void startOrStopTests();
    void refresh();
    QString statusText(const ConnectionTestCounts &counts) const;
    void announceTestResult(const ConnectionTestCounts &counts);
    void applyFix(const ConnectionResultRow &row);

    PlanSession &m_session;
    ConnectionTests &m_connectionTests;
    ConnectionPanelOptions m_options;
    QPushButton *m_testButton;
    SecondaryLabel *m_statusLabel;
    ConnectionResults *m_resultsView;
    /// The message from showNote(). If it is set, it is shown instead of the test status.
    QString m_temporaryStatusText;
    bool m_isPasswordMissing = false;
    bool m_wasTestRunning = false;
};

} // namespace das
