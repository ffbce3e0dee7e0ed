#include "frame/connections/connectionpanel.h"

#include "base/plan/databases.h"
#include "base/support/text.h"
#include "frame/connections/connectionrows.h"
#include "frame/session/foundvalueentry.h"
#include "frame/session/plansession.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/planissuelist.h"
#include "frame/widgets/screenreader.h"
#include "setup/services/foundvalues.h"
#include "setup/services/probecatalog.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QClipboard>
#include <QLineEdit>
#include <QPushButton>
#include <QShowEvent>

#include <algorithm>

using namespace std::chrono_literals;

namespace das {

namespace {

/// The height in text lines. It holds the usual results, so that these move nothing below it.
constexpr qreal kMinimumConnectionPanelLines = 11;
constexpr auto kEndOfClickPollInterval = 50ms;

bool isTextField(const QWidget *widget)
{
    return qobject_cast<const QLineEdit *>(widget) != nullptr ||
           qobject_cast<const QAbstractSpinBox *>(widget) != nullptr;
}

constexpr QLatin1StringView kEnteredValuesRowId{"enteredValues"};

/// Orders the rows: errors, other problems, what has passed, and the rest.
int rankInList(const CheckRow &row)
{
    if (row.isProblem())
        return row.state == State::Error ? 0 : 1;
    return row.state == State::Passed ? 2 : 3;
}

} // namespace

ConnectionPanel::ConnectionPanel(PlanSession &session, ServiceIds serviceIds)
    : ConnectionPanel(session, serviceIds, newButton({}, u"testConnectionButton"_s))
{
}

ConnectionPanel::ConnectionPanel(PlanSession &session, ServiceIds serviceIds,
                                 QPushButton *testButton)
    : CheckPanel(tr("Connection"), u"testConnection"_s, testButton, Overflow::Grows),
      m_session(session),
      m_connectionTests(session.connectionTests()),
      m_serviceIds(serviceIds),
      m_testButton(testButton)
{
    setMinimumHeight(Grid(this).lines(kMinimumConnectionPanelLines));
    QSizePolicy policy = sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    setSizePolicy(policy);
    m_testButton->setToolTip(tr("Ctrl+T"));
    // A click takes the focus only in startOrStopTests(). Otherwise, pressing the button would
    // start the test of a password that was just typed, and releasing it would stop that test.
    m_testButton->setFocusPolicy(Qt::TabFocus);
    connect(m_testButton, &QPushButton::clicked, this, &ConnectionPanel::startOrStopTests);
    connect(&m_connectionTests, &ConnectionTests::changed, this, &ConnectionPanel::refresh);
    connect(&session.issues(), &PlanIssues::changed, this, &ConnectionPanel::refresh);
    connect(&session, &PlanSession::planChanged, this, &ConnectionPanel::clearError);
    connect(&session.passwords(), &SessionPasswords::changed, this, &ConnectionPanel::clearError);
    connect(&session, &PlanSession::planChanged, this, &ConnectionPanel::noteEdit);
    connect(&session.passwords(), &SessionPasswords::changed, this, [this] {
        if (isTextField(QApplication::focusWidget()))
            noteEdit();
    });
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *previous, QWidget *current) {
        if (current != nullptr) // A switch to another window does not end the typing.
            noteFocusChange(previous);
    });
    m_catchUpTimer.setSingleShot(true);
    connect(&m_catchUpTimer, &QTimer::timeout, this, &ConnectionPanel::catchUp);
    refresh();
}

QList<ServiceStatus> ConnectionPanel::services() const
{
    return serviceStatuses(m_session, m_serviceIds);
}

/// Another page may have changed what these tests depend on, such as the number of nodes.
void ConnectionPanel::showEvent(QShowEvent *event)
{
    CheckPanel::showEvent(event);
    if (!event->spontaneous() && !isUserTyping())
        m_connectionTests.startOutdated();
}

bool ConnectionPanel::isUserTyping() const
{
    return !m_editedField.isNull() && m_editedField == window()->focusWidget();
}

void ConnectionPanel::noteEdit()
{
    if (parentWidget() == nullptr || !parentWidget()->isVisible())
        return;
    if (QWidget *field = window()->focusWidget(); isTextField(field)) {
        m_editedField = field;
    } else {
        m_areTestsDue = true;
        m_catchUpTimer.start(0ms);
    }
}

void ConnectionPanel::noteFocusChange(const QWidget *previous)
{
    if (!isTextField(previous) || parentWidget() == nullptr ||
        !parentWidget()->isAncestorOf(previous))
        return;
    m_editedField.clear();
    m_areTestsDue = true;
    m_catchUpTimer.start(0ms);
}

/// Starts the tests that are due, and shows the rows that have waited for the end of a click.
void ConnectionPanel::catchUp()
{
    if (QApplication::mouseButtons() != Qt::NoButton)
        return m_catchUpTimer.start(kEndOfClickPollInterval);
    if (!isUserTyping() && std::exchange(m_areTestsDue, false)) {
        m_connectionTests.startOutdated();
        m_connectionTests.startUntested(m_serviceIds);
    }
    refresh();
}

void ConnectionPanel::setIssueSettings(const QStringList &settingPathPrefixes)
{
    m_issueSettings = settingPathPrefixes;
    refresh();
}

void ConnectionPanel::setServiceUsed(bool isUsed)
{
    if (std::exchange(m_isServiceUsed, isUsed) != isUsed)
        refresh();
}

void ConnectionPanel::startTests()
{
    if (!m_isServiceUsed)
        return;
    m_errorRow.reset();
    m_connectionTests.start(m_serviceIds);
    const QStringList passwordNames = m_connectionTests.missingPasswordNames(m_serviceIds);
    if (!passwordNames.isEmpty())
        emit fieldRequested(planKeyForPassword(passwordNames.first()));
}

void ConnectionPanel::showError(const QString &title, const QString &detail)
{
    m_errorRow = CheckRow{u"actionError"_s, State::Error, title, detail};
    refresh();
    announce(*list(), withFullStop(title) + u' ' + detail);
}

void ConnectionPanel::clearError()
{
    m_errorRow.reset();
    refresh();
}

void ConnectionPanel::startOrStopTests()
{
    const bool shouldStop = m_isTestRunning;
    m_testButton->setFocus(Qt::MouseFocusReason);
    if (shouldStop)
        m_connectionTests.stop(m_serviceIds);
    else
        startTests();
}

void ConnectionPanel::setJarRow(const std::optional<CheckRow> &row)
{
    m_jarRow = row;
    refresh();
}

void ConnectionPanel::refresh()
{
    // Other rows would move the target of the click, or put another button below the pointer.
    if (QApplication::mouseButtons() != Qt::NoButton && isVisible())
        return m_catchUpTimer.start(kEndOfClickPollInterval);
    const bool wasRunning = m_isTestRunning;
    refreshButton();
    const QList<CheckRow> issues = issueRows();
    // The errors of the plan precede those of the tests, because only they disable Next.
    QList<CheckRow> rows = issues + (m_isServiceUsed ? testRows() : QList<CheckRow>());
    std::ranges::stable_sort(rows, {}, rankInList);
    if (m_jarRow && m_isServiceUsed) {
        rows.removeIf([](const CheckRow &row) { return row.id == kDriverNotRunRowId; });
        rows.prepend(*m_jarRow);
        // The row offers a jar that is on this computer, so that one cause has one row.
        for (const Issue &issue : m_session.issues().ofSettings(m_issueSettings)) {
            const auto isRowOfIssue = [&issue](const CheckRow &row) { return row.id == issue.id; };
            if (issue.has(IssueFlag::MissingJar) && rows.removeIf(isRowOfIssue) > 0)
                rows.first().actions.prepend(issueAction(issue));
        }
    }
    if (m_errorRow)
        rows.prepend(*m_errorRow);
    list()->setRows(rows);
    if (parentWidget() != nullptr)
        setVisible(!rows.isEmpty());
    announceChanges(issues, wasRunning && !m_isTestRunning && !counts().isStale);
}

void ConnectionPanel::refreshButton()
{
    const ConnectionTestCounts testCounts = counts();
    m_isTestRunning = testCounts.runningCount > 0 && !testCounts.isStale;
    const bool hasResults = m_isServiceUsed && !m_isTestRunning && !testCounts.isStale &&
                            testCounts.lastTestEndedAt.isValid();
    const bool isSignInLeft =
        std::ranges::any_of(m_connectionTests.tests(m_serviceIds), hasStoppedBeforeSignIn);
    if (m_isTestRunning)
        m_testButton->setText(tr("Sto&p test"));
    else if (isSignInLeft)
        m_testButton->setText(tr("Sign &in"));
    else
        m_testButton->setText(hasResults ? tr("Test aga&in") : tr("Test connect&ion"));
    m_testButton->setEnabled(testCounts.targetCount > 0);
    m_testButton->setVisible(m_isServiceUsed);
    const QString time = testCounts.lastTestEndedAt.time().toString(u"HH:mm"_s);
    if (!hasResults || isSignInLeft)
        setStatus({});
    else
        setStatus(
            (testCounts.stoppedCount > 0 ? tr("Stopped at %1") : tr("Tested at %1")).arg(time));
}

/// Returns a row for each rule that the plan breaks. If a rule has several issues, the row shows
/// the first one and counts the others.
QList<CheckRow> ConnectionPanel::issueRows()
{
    const QList<Issue> issues = m_session.issues().ofSettings(m_issueSettings);
    QList<CheckRow> rows;
    for (const Issue &issue : issues) {
        if (std::ranges::contains(rows, issue.id, &CheckRow::id))
            continue;
        const int otherCount = int(std::ranges::count(issues, issue.id, &Issue::id)) - 1;
        rows.append(checkRowForIssue(issue, {issueAction(issue)}, *list()));
        if (otherCount > 0)
            rows.last().title = tr("%1 (and %n more)", nullptr, otherCount).arg(issue.message);
    }
    return rows;
}

CheckAction ConnectionPanel::issueAction(const Issue &issue)
{
    if (issue.fix.apply)
        return {issue.fix.label, u"fixIssueButton"_s, [this, issue] { m_session.applyFix(issue); }};
    return {tr("Go to field"), u"goToFieldButton"_s,
            [this, planKey = issue.where] { emit fieldRequested(planKey); }};
}

QList<CheckRow> ConnectionPanel::testRows()
{
    QList<CheckRow> rows;
    for (const ProbeReport &problem : mergedProblems(m_connectionTests.reports(m_serviceIds))) {
        CheckRow row = problemRow(problem);
        row.id = u"problem%1"_s.arg(rows.size());
        row.actions = problemActions(problem);
        rows.append(row);
    }
    const QList<ConnectionTest> tests = m_connectionTests.tests(m_serviceIds);
    rows += progressRows(tests);
    if (std::ranges::any_of(tests, hasStoppedBeforeSignIn))
        rows.append(stoppedBeforeSignInRow(
            tests, !m_connectionTests.missingPasswordNames(m_serviceIds).isEmpty()));
    return (rows.isEmpty() ? QList<CheckRow>{untestedRow()} : rows) + foundValueRows();
}

/// Returns a row for the found values that were entered, and one that offers those that no problem
/// offers.
QList<CheckRow> ConnectionPanel::foundValueRows()
{
    QList<CheckRow> rows;
    FoundValueEntry &entry = m_session.foundValueEntry();
    if (const QVariantMap entered = entry.enteredValues();
        !entered.isEmpty() && m_serviceIds.testAnyFlags(kHadoopServices))
        rows.append({kEnteredValuesRowId,
                     State::Hint,
                     tr("Found, and entered in the plan"),
                     describeFoundValues(entered),
                     {{tr("Undo"), u"undoFoundValuesButton"_s, [&entry] { entry.undo(); }}}});
    QList<ProbeReport> reports = m_connectionTests.reports(m_serviceIds);
    reports.removeIf(isProblemReport);
    if (const QVariantMap found = foundValuesOf(m_session.plan(), reports); !found.isEmpty())
        rows.append({u"foundValues"_s,
                     State::Hint,
                     tr("Found by the test"),
                     describeFoundValues(found),
                     {fixAction(fixThatEnters(found), u"enterFoundValuesButton"_s)}});
    return rows;
}

CheckAction ConnectionPanel::fixAction(const Fix &fix, const QString &objectName)
{
    return {fix.label, objectName, [this, fix] {
                m_session.update(fix.label, fix.apply);
                startTests();
            }};
}

QList<CheckAction> ConnectionPanel::problemActions(const ProbeReport &problem)
{
    if (const int advised = advisedMaxConnections(problem); advised > 0)
        return {{tr("Copy setting"), u"copySettingButton"_s, [this, advised] {
                     const QString setting = u"max_connections = %1"_s.arg(advised);
                     QApplication::clipboard()->setText(setting);
                     setStatus(tr("Copied: %1").arg(setting));
                     announce(*list(), tr("Copied: %1").arg(setting));
                 }}};
    if (problem.facts.fix == SuggestedFix::CreateTables)
        return {{tr("Create tables"), u"createTablesButton"_s,
                 [this] { emit createTablesRequested(); }}};
    const Fix fix = fixSuggestedByTest(problem);
    if (!fix.apply)
        return {};
    return {fixAction(fix, u"connectionFixButton"_s)};
}

CheckRow ConnectionPanel::untestedRow() const
{
    const ConnectionTestCounts testCounts = counts();
    QString detail = tr("The test changes nothing on the server.");
    if (testCounts.targetCount == 0)
        detail = tr("Enter the server to test the connection.");
    else if (!m_connectionTests.missingPasswordNames(m_serviceIds).isEmpty())
        detail = Text::tr("Enter the password to test the connection.");
    else if (testCounts.isStale)
        detail = tr("The values have changed since the last test.");
    return {u"notTested"_s, State::NotChecked, Text::tr("Not tested"), detail};
}

/// Tells a screen reader about the new issues of the plan, and about the results of a test.
void ConnectionPanel::announceChanges(const QList<CheckRow> &issues, bool hasTestEnded)
{
    const QStringList announcedIssues = std::exchange(m_announcedIssues, {});
    for (const CheckRow &issue : issues) {
        m_announcedIssues.append(issue.title);
        if (!announcedIssues.contains(issue.title))
            announce(*list(), issue.title);
    }
    if (hasTestEnded)
        announce(*list(), list()->accessibleDescription());
}

} // namespace das
