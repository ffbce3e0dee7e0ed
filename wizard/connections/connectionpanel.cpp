#include "connections/connectionpanel.h"

#include "connections/connectionresults.h"
#include "connections/connectionstatus.h"
#include "look/icons.h"
#include "plan/databases.h"
#include "services/databases/databasefixes.h"
#include "session/plansession.h"
#include "widgets/controls.h"
#include "widgets/form.h"
#include "widgets/screenreader.h"
#include "widgets/secondarylabel.h"

#include <QClipboard>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace das {

namespace {

constexpr qsizetype kMaxResultRows = 12;

} // namespace

ConnectionPanel::ConnectionPanel(PlanSession &session, ConnectionPanelOptions options,
                                 QWidget *parent)
    : QWidget(parent),
      m_session(session),
      m_connectionTests(ConnectionTests::of(session)),
      m_options(std::move(options)),
      m_testButton(newButton({}, u"testConnectionButton"_s)),
      m_statusLabel(new SecondaryLabel),
      m_resultsView(new ConnectionResults)
{
    m_testButton->setToolTip(tr("Ctrl+T"));
    m_statusLabel->setObjectName(u"testConnectionStatus"_s);
    m_statusLabel->setFontScale(0.9);
    m_resultsView->setObjectName(u"testConnectionResults"_s);
    auto *layout = newLayout<QVBoxLayout>(this);
    auto *buttonLayout = newLayout<QHBoxLayout>();
    buttonLayout->addWidget(m_testButton);
    buttonLayout->addWidget(m_statusLabel, 1);
    layout->addLayout(buttonLayout);
    layout->addWidget(m_resultsView);
    connect(m_testButton, &QPushButton::clicked, this, &ConnectionPanel::startOrStopTests);
    connect(m_resultsView, &ConnectionResults::fixRequested, this, &ConnectionPanel::applyFix);
    connect(&m_connectionTests, &ConnectionTests::changed, this, &ConnectionPanel::refresh);
    connect(&session, &PlanSession::planChanged, this, &ConnectionPanel::refresh);
    refresh();
}

void ConnectionPanel::addTo(Form &form)
{
    form.addWidget(this);
    connect(this, &ConnectionPanel::testsStarted, &form, [this, &form] { form.scrollTo(this); });
    connect(this, &ConnectionPanel::testsEnded, &form, [this, &form] {
        const QWidget *focusedWidget = QApplication::focusWidget();
        if (focusedWidget != nullptr && isAncestorOf(focusedWidget))
            form.scrollTo(this);
    });
}

void ConnectionPanel::startTests()
{
    const ConnectionTestCounts testCounts = counts();
    if (testCounts.targetCount == 0 || testCounts.runningCount > 0)
        return;
    m_temporaryStatusText.clear();
    const QStringList passwordNames = m_connectionTests.missingPasswordNames(m_options.probes);
    m_isPasswordMissing = !passwordNames.isEmpty();
    if (m_isPasswordMissing) {
        refresh();
        emit passwordRequired(planKeyForPassword(passwordNames.first()));
        return;
    }
    m_connectionTests.start(m_options.probes);
    emit testsStarted();
}

void ConnectionPanel::showNote(const QString &note)
{
    m_temporaryStatusText = note;
    refresh();
    announce(*m_statusLabel, note);
}

void ConnectionPanel::startOrStopTests()
{
    if (counts().runningCount > 0)
        m_connectionTests.stop(m_options.probes);
    else
        startTests();
}

void ConnectionPanel::refresh()
{
    const QList<ConnectionTest> tests = m_connectionTests.tests(m_options.probes);
    const ConnectionTestCounts testCounts = counts();
    const bool isRunning = testCounts.runningCount > 0;
    if (isRunning || m_connectionTests.missingPasswordNames(m_options.probes).isEmpty())
        m_isPasswordMissing = false;
    if (isRunning)
        m_temporaryStatusText.clear();
    m_testButton->setText(isRunning                              ? tr("Sto&p test")
                          : testCounts.lastTestEndedAt.isValid() ? tr("Test aga&in")
                                                                 : tr("Test connect&ion"));
    m_testButton->setEnabled(testCounts.targetCount > 0);
    m_statusLabel->setText(statusText(testCounts));
    m_statusLabel->setAccessibleName(m_statusLabel->text());
    const QList<ConnectionResultRow> rows = m_options.makeRows ? m_options.makeRows(tests)
                                            : m_options.groupsResultsByServer
                                                ? rowsGroupedByServer(tests, kMaxResultRows)
                                                : resultRowPerTestStep(tests);
    m_resultsView->setRows(rows);
    m_resultsView->setVisible(!rows.isEmpty());
    const bool hasTestJustEnded = std::exchange(m_wasTestRunning, isRunning) && !isRunning;
    if (!hasTestJustEnded)
        return;
    announceTestResult(testCounts);
    emit testsEnded();
}

QString ConnectionPanel::statusText(const ConnectionTestCounts &counts) const
{
    if (counts.targetCount == 0)
        return tr("Nothing to test");
    if (m_isPasswordMissing)
        return tr("Enter the password to test the connection.");
    if (!m_temporaryStatusText.isEmpty())
        return m_temporaryStatusText;
    qsizetype finishedCount = 0;
    qsizetype totalCount = 0;
    for (const ConnectionTest &test : m_connectionTests.tests(m_options.probes)) {
        totalCount += m_options.groupsResultsByServer ? 1 : test.task.checks.size();
        finishedCount += m_options.groupsResultsByServer
                             ? (test.state == ConnectionTestState::Running ? 0 : 1)
                             : test.reports.size();
    }
    const QString text = connectionTestStatusLine(counts, finishedCount, totalCount,
                                                  m_options.nothingChangedMessage);
    return text.isEmpty() ? tr("Not tested") : text;
}

void ConnectionPanel::announceTestResult(const ConnectionTestCounts &counts)
{
    const QString resultText = counts.failedCount > 0               ? tr("The test failed.")
                               : counts.passedWithWarningsCount > 0 ? tr("Passed with warnings.")
                               : counts.stoppedCount > 0            ? tr("Some tests were skipped.")
                                                                    : tr("All tests passed.");
    m_statusLabel->setAccessibleName(m_statusLabel->text() + u' ' + resultText);
    announce(*m_statusLabel, m_statusLabel->accessibleName());
}

void ConnectionPanel::applyFix(const ConnectionResultRow &row)
{
    if (!row.databases.isEmpty()) {
        emit createDatabasesRequested(row.databases);
    } else if (!row.recommendedServerSetting.isEmpty()) {
        QApplication::clipboard()->setText(row.recommendedServerSetting);
        showNote(tr("Copied: %1").arg(row.recommendedServerSetting));
    } else if (row.fixId == kCreateTablesFixId) {
        emit createTablesRequested();
    } else if (const Fix fix = fixSuggestedByDatabaseTest(row.fixId, row.target); fix.apply) {
        // Move the focus away from the fix button, which is about to disappear.
        m_testButton->setFocus();
        m_session.update(fix.label, fix.apply);
        startTests();
    }
}

} // namespace das
