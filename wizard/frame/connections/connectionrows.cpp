#include "frame/connections/connectionrows.h"

#include "base/support/oneline.h"
#include "base/support/text.h"
#include "frame/steps/stepstatus.h"
#include "setup/services/probecatalog.h"
#include "setup/services/probestate.h"

#include <QLocale>

#include <algorithm>

namespace das {

namespace {

/// Returns a row for each major check that the only server of a page has passed.
QList<CheckRow> confirmationRows(const ConnectionTest &test)
{
    static const QList majorChecks{CheckId::Server, CheckId::SignIn, CheckId::Committing};
    const bool mayCreateDatabases = std::ranges::any_of(test.reports, offersToCreateDatabases);
    QList<CheckRow> rows;
    if (test.stopsBeforeSignIn)
        return rows;
    for (const ProbeReport &report : test.reports) {
        if (report.status != State::Passed || !majorChecks.contains(report.check))
            continue;
        rows.append({u"passed-"_s + checkName(report.check), State::Passed,
                     report.check == CheckId::SignIn && mayCreateDatabases
                         ? Text::tr("The user can sign in and create the databases")
                         : report.summary});
    }
    return rows;
}

/// Returns a hint for each server whose connection is not encrypted. Such a check counts as
/// skipped, so it has no row among the problems.
QList<CheckRow> unencryptedConnectionRows(const QList<ConnectionTest> &tests)
{
    QList<CheckRow> rows;
    for (const ConnectionTest &test : tests) {
        for (const ProbeReport &report : test.reports) {
            if (report.status == State::NotChecked && !report.facts.isEncrypted.value_or(true))
                rows.append({u"unencrypted%1"_s.arg(rows.size()), State::Hint,
                             tests.size() == 1 ? report.summary : summaryWithServer(report),
                             withFullStop(report.hint)});
        }
    }
    return rows;
}

/// Returns a row for the first driver that a test could not run. Such a check counts as skipped if
/// only its jar is missing, so it has no row among the problems.
QList<CheckRow> untestedDriverRows(const QList<ConnectionTest> &tests)
{
    for (const ConnectionTest &test : tests) {
        for (const ProbeReport &report : test.reports) {
            if (report.check == CheckId::Driver && report.status == State::NotChecked &&
                !report.hint.isEmpty())
                return {{kDriverNotRunRowId, State::NotChecked, report.summary,
                         withFullStop(report.hint)}};
        }
    }
    return {};
}

/// Returns a row if a test has signed in, but has not looked at the databases.
QList<CheckRow> uncheckedDatabaseRows(const QList<ConnectionTest> &tests)
{
    for (const ConnectionTest &test : tests) {
        const auto report =
            std::ranges::find(test.reports, CheckId::Databases, &ProbeReport::check);
        if (test.hasPassed() && report != test.reports.end() && report->status == State::NotChecked)
            return {{u"databasesNotChecked"_s, State::NotChecked, report->summary}};
    }
    return {};
}

/// Returns the servers of the service `id` for which `matches` returns true, as a short list.
QString serverListText(const QList<ConnectionTest> &tests, ServiceId id,
                       const std::function<bool(const ConnectionTest &)> &matches)
{
    QStringList servers;
    for (const ConnectionTest &test : tests) {
        if (test.task.service == id && matches(test))
            servers.append(test.task.target);
    }
    return joinNamesUpTo(servers, kMaxNamedServers);
}

bool isTestRunning(const ConnectionTest &test)
{
    return test.state == ConnectionTestState::Running;
}

/// Returns whether the test has no verdict, because it has not run, or was stopped or skipped.
bool isTestUnfinished(const ConnectionTest &test)
{
    return test.state == ConnectionTestState::Untested ||
           test.state == ConnectionTestState::Stopped ||
           (test.state == ConnectionTestState::Done && !hasStoppedBeforeSignIn(test) &&
            testVerdict(test.reports) == State::NotChecked);
}

bool hasPassedWithoutProblems(const ConnectionTest &test)
{
    return test.hasPassed() && std::ranges::none_of(test.reports, isProblemReport);
}

} // namespace

CheckRow problemRow(const ProbeReport &problem)
{
    CheckRow row{.id = {},
                 .state = problem.status == State::Error ? State::Error : State::Warning,
                 .title = problem.summary,
                 .detail = withFullStop(problem.hint)};
    if (const auto &counts = problem.facts.connections; counts && counts->advised > 0) {
        row.title = Text::tr("The server allows %1 connections, but %2 are needed")
                        .arg(QLocale().toString(counts->allowed),
                             QLocale().toString(counts->needed + counts->usedByOthers));
        row.detail = Text::tr("Set max_connections to %1 on %2.")
                         .arg(QString::number(counts->advised), problem.target);
    }
    // The button sets the parameters, whose list is too long for a line of the panel.
    if (problem.facts.fix == SuggestedFix::Encrypt)
        row.detail = Text::tr("To encrypt the connection, the nodes need other URL parameters.");
    if (problem.facts.fix == SuggestedFix::EncryptWithNewDriver)
        row.detail =
            Text::tr("To encrypt the connection, the nodes need %1 and other URL parameters.")
                .arg(kConnectorJ8Jar.name);
    return row;
}

QList<CheckRow> progressRows(const QList<ConnectionTest> &tests)
{
    if (std::ranges::count(tests, ConnectionTestState::Untested, &ConnectionTest::state) ==
        tests.size())
        return {};
    QList<CheckRow> rows = tests.size() == 1 ? confirmationRows(tests.first()) : QList<CheckRow>();
    const bool needsPassedRows = rows.isEmpty();
    for (const Service &service : allServices()) {
        const auto addRow = [&](const QString &id, State state, const QString &title,
                                bool (*matches)(const ConnectionTest &)) {
            if (const QString servers = serverListText(tests, service.id, matches);
                !servers.isEmpty())
                rows.append({service.name + id, state, title.arg(service.title()), servers});
        };
        if (needsPassedRows)
            addRow(u"Passed"_s, State::Passed, Text::tr("%1: test passed"),
                   hasPassedWithoutProblems);
        addRow(u"Running"_s, State::Running, Text::tr("%1: testing"), isTestRunning);
        addRow(u"Unfinished"_s, State::NotChecked, Text::tr("%1: not tested"), isTestUnfinished);
    }
    return rows + uncheckedDatabaseRows(tests) + untestedDriverRows(tests) +
           unencryptedConnectionRows(tests);
}

bool hasStoppedBeforeSignIn(const ConnectionTest &test)
{
    return test.stopsBeforeSignIn && test.state == ConnectionTestState::Done &&
           worstStatus(test.reports) == State::Passed;
}

CheckRow stoppedBeforeSignInRow(const QList<ConnectionTest> &tests, bool isPasswordMissing)
{
    QStringList sentences;
    for (const ConnectionTest &test : tests) {
        if (hasStoppedBeforeSignIn(test))
            sentences.append(withFullStop(test.reports.first().summary));
    }
    sentences.append(isPasswordMissing ? Text::tr("Enter the password to test the connection.")
                                       : Text::tr("The password was not sent."));
    return {u"notTested"_s, State::NotChecked, Text::tr("Not tested"), sentences.join(u' ')};
}

} // namespace das
