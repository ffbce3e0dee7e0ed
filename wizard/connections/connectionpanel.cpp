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

constexpr qsizetype kMaxTargetRows = 12;

} // namespace

ConnectionPanel::ConnectionPanel(PlanSession &session, const ConnectionPanelSetup &setup,
                                 QWidget *parent)
    : QWidget(parent),
      m_tests(ConnectionTests::of(session)),
      m_setup(setup),
      m_button(newButton({}, u"testConnectionButton"_s)),
      m_status(new SecondaryLabel),
      m_results(new ConnectionResults)
{
    m_button->setToolTip(tr("Ctrl+T"));
    m_status->setObjectName(u"testConnectionStatus"_s);
    m_status->setScale(0.9);
    m_results->setObjectName(u"testConnectionResults"_s);
    auto *layout = newLayout<QVBoxLayout>(this);
    auto *line = newLayout<QHBoxLayout>();
    line->addWidget(m_button);
    line->addWidget(m_status, 1);
    layout->addLayout(line);
    layout->addWidget(m_results);
    connect(m_button, &QPushButton::clicked, this, &ConnectionPanel::startOrStop);
    connect(m_results, &ConnectionResults::fixRequested, this, &ConnectionPanel::applyFix);
    connect(&m_tests, &ConnectionTests::changed, this, &ConnectionPanel::refresh);
    connect(&session, &PlanSession::planChanged, this, &ConnectionPanel::refresh);
    refresh();
}

void ConnectionPanel::addTo(Form &form)
{
    form.addWidget(this);
    connect(this, &ConnectionPanel::started, &form, [this, &form] { form.scrollTo(this); });
    connect(this, &ConnectionPanel::ended, &form, [this, &form] {
        const QWidget *focus = QApplication::focusWidget();
        if (focus != nullptr && isAncestorOf(focus))
            form.scrollTo(this);
    });
}

void ConnectionPanel::start()
{
    const ConnectionCounts currentCounts = counts();
    if (currentCounts.targets == 0 || currentCounts.running > 0)
        return;
    m_note.clear();
    const QStringList missingPasswordNames = m_tests.missingPasswords(m_setup.probes);
    m_needsPassword = !missingPasswordNames.isEmpty();
    if (m_needsPassword) {
        refresh();
        emit passwordRequired(passwordKey(missingPasswordNames.first()));
        return;
    }
    m_tests.start(m_setup.probes);
    emit started();
}

void ConnectionPanel::showNote(const QString &note)
{
    m_note = note;
    refresh();
    announce(*m_status, note);
}

void ConnectionPanel::startOrStop()
{
    if (counts().running > 0)
        m_tests.stop(m_setup.probes);
    else
        start();
}

void ConnectionPanel::refresh()
{
    const QList<ConnectionTest> tests = m_tests.tests(m_setup.probes);
    const ConnectionCounts currentCounts = counts();
    const bool isRunning = currentCounts.running > 0;
    if (isRunning || m_tests.missingPasswords(m_setup.probes).isEmpty())
        m_needsPassword = false;
    if (isRunning)
        m_note.clear();
    m_button->setIcon(icon(isRunning ? u"close"_s : u"plug"_s));
    m_button->setText(isRunning                          ? tr("Sto&p test")
                      : currentCounts.testedAt.isValid() ? tr("Test aga&in")
                                                         : tr("Test connect&ion"));
    m_button->setEnabled(currentCounts.targets > 0);
    m_status->setText(statusText(currentCounts));
    m_status->setAccessibleName(m_status->text());
    const QList<ConnectionRow> rows = m_setup.makeRows ? m_setup.makeRows(tests)
                                      : m_setup.isGroupedByTarget
                                          ? rowsPerTarget(tests, kMaxTargetRows)
                                          : rowsPerCheck(tests);
    m_results->setRows(rows);
    m_results->setVisible(!rows.isEmpty());
    const bool hasEnded = std::exchange(m_wasRunning, isRunning) && !isRunning;
    if (!hasEnded)
        return;
    announceTestResult(currentCounts);
    emit ended();
}

QString ConnectionPanel::statusText(const ConnectionCounts &counts) const
{
    if (counts.targets == 0)
        return tr("Nothing to test");
    if (m_needsPassword)
        return tr("Enter the password to test the connection.");
    if (!m_note.isEmpty())
        return m_note;
    qsizetype done = 0;
    qsizetype total = 0;
    for (const ConnectionTest &test : m_tests.tests(m_setup.probes)) {
        total += m_setup.isGroupedByTarget ? 1 : test.task.checks.size();
        done += m_setup.isGroupedByTarget ? (test.state == TestState::Running ? 0 : 1)
                                          : test.reports.size();
    }
    const QString text = progressText(counts, done, total, m_setup.noChangesNote);
    return text.isEmpty() ? tr("Not tested") : text;
}

void ConnectionPanel::announceTestResult(const ConnectionCounts &counts)
{
    const QString result = counts.failed > 0    ? failedTestsText(counts.failed)
                           : counts.warned > 0  ? tr("Passed with warnings.")
                           : counts.stopped > 0 ? tr("Some tests were skipped.")
                                                : tr("All tests passed.");
    m_status->setAccessibleName(m_status->text() + u' ' + result);
    announce(*m_status, m_status->accessibleName());
}

void ConnectionPanel::applyFix(const ConnectionRow &row)
{
    if (!row.databases.isEmpty()) {
        emit createDatabasesRequested(row.databases);
    } else if (!row.setting.isEmpty()) {
        QApplication::clipboard()->setText(row.setting);
        showNote(tr("Copied: %1").arg(row.setting));
    }
}

} // namespace das
