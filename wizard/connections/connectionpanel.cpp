#include "connections/connectionpanel.h"

#include "connections/connectionresults.h"
#include "connections/connectionstatus.h"
#include "look/icons.h"
#include "plan/databases.h"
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

ConnectionPanel::ConnectionPanel(PlanSession &session, const ConnectionPanelSetup &setup,
                                 QWidget *parent)
    : QWidget(parent),
      m_connectionTests(ConnectionTests::of(session)),
      m_setup(setup),
      m_testButton(newButton({}, u"testConnectionButton"_s)),
      m_statusLabel(new SecondaryLabel),
      m_resultsView(new ConnectionResults)
{
    m_testButton->setToolTip(tr("Ctrl+T"));
    m_statusLabel->setObjectName(u"testConnectionStatus"_s);
    m_statusLabel->setScale(0.9);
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
    connect(this, &ConnectionPanel::started, &form, [this, &form] { form.scrollTo(this); });
    connect(this, &ConnectionPanel::ended, &form, [this, &form] {
        const QWidget *focusedWidget = QApplication::focusWidget();
        if (focusedWidget != nullptr && isAncestorOf(focusedWidget))
            form.scrollTo(this);
    });
}

void ConnectionPanel::start()
{
    const ConnectionCounts testCounts = counts();
    if (testCounts.targets == 0 || testCounts.running > 0)
        return;
    m_statusNote.clear();
    const QStringList missingPasswordNames = m_connectionTests.missingPasswords(m_setup.probes);
    m_needsPassword = !missingPasswordNames.isEmpty();
    if (m_needsPassword) {
        refresh();
        emit passwordRequired(planKeyForPassword(missingPasswordNames.first()));
        return;
    }
    m_connectionTests.start(m_setup.probes);
    emit started();
}

void ConnectionPanel::showNote(const QString &note)
{
    m_statusNote = note;
    refresh();
    announce(*m_statusLabel, note);
}

void ConnectionPanel::startOrStopTests()
{
    if (counts().running > 0)
        m_connectionTests.stop(m_setup.probes);
    else
        start();
}

void ConnectionPanel::refresh()
{
    const QList<ConnectionTest> tests = m_connectionTests.tests(m_setup.probes);
    const ConnectionCounts testCounts = counts();
    const bool isRunning = testCounts.running > 0;
    if (isRunning || m_connectionTests.missingPasswords(m_setup.probes).isEmpty())
        m_needsPassword = false;
    if (isRunning)
        m_statusNote.clear();
    m_testButton->setIcon(icon(isRunning ? u"close"_s : u"plug"_s));
    m_testButton->setText(isRunning                              ? tr("Sto&p test")
                          : testCounts.lastTestEndedAt.isValid() ? tr("Test aga&in")
                                                                 : tr("Test connect&ion"));
    m_testButton->setEnabled(testCounts.targets > 0);
    m_statusLabel->setText(statusText(testCounts));
    m_statusLabel->setAccessibleName(m_statusLabel->text());
    const QList<ConnectionRow> rows = m_setup.makeRows ? m_setup.makeRows(tests)
                                      : m_setup.isGroupedByServer
                                          ? rowsPerTarget(tests, kMaxResultRows)
                                          : rowsPerCheck(tests);
    m_resultsView->setRows(rows);
    m_resultsView->setVisible(!rows.isEmpty());
    const bool hasTestJustEnded = std::exchange(m_wasTestRunning, isRunning) && !isRunning;
    if (!hasTestJustEnded)
        return;
    announceTestResult(testCounts);
    emit ended();
}

QString ConnectionPanel::statusText(const ConnectionCounts &counts) const
{
    if (counts.targets == 0)
        return tr("Nothing to test");
    if (m_needsPassword)
        return tr("Enter the password to test the connection.");
    if (!m_statusNote.isEmpty())
        return m_statusNote;
    qsizetype finishedCount = 0;
    qsizetype totalCount = 0;
    for (const ConnectionTest &test : m_connectionTests.tests(m_setup.probes)) {
        totalCount += m_setup.isGroupedByServer ? 1 : test.task.checks.size();
        finishedCount += m_setup.isGroupedByServer ? (test.state == TestState::Running ? 0 : 1)
                                                   : test.reports.size();
    }
    const QString text =
        progressText(counts, finishedCount, totalCount, m_setup.nothingChangedMessage);
    return text.isEmpty() ? tr("Not tested") : text;
}

void ConnectionPanel::announceTestResult(const ConnectionCounts &counts)
{
    const QString resultText = counts.failed > 0         ? failedTestsText(counts.failed)
                               : counts.warned > 0       ? tr("Passed with warnings.")
                               : counts.stoppedCount > 0 ? tr("Some tests were skipped.")
                                                         : tr("All tests passed.");
    m_statusLabel->setAccessibleName(m_statusLabel->text() + u' ' + resultText);
    announce(*m_statusLabel, m_statusLabel->accessibleName());
}

void ConnectionPanel::applyFix(const ConnectionRow &row)
{
    if (!row.databases.isEmpty()) {
        emit createDatabasesRequested(row.databases);
    } else if (!row.settingToCopy.isEmpty()) {
        QApplication::clipboard()->setText(row.settingToCopy);
        showNote(tr("Copied: %1").arg(row.settingToCopy));
    }
}

} // namespace das
