#include "setup/deploy/readinesspanel.h"

#include "frame/connections/connectionstatus.h"
#include "frame/look/colours.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/connectiontests.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"
#include "setup/changes/interactiverun.h"
#include "setup/changes/passwordchange.h"
#include "setup/changes/reviewview.h"
#include "setup/deploy/causelist.h"
#include "setup/deploy/costview.h"
#include "setup/deploy/deploytarget.h"
#include "setup/deploy/deviationlist.h"
#include "setup/deploy/missingview.h"
#include "setup/deploy/servicerows.h"
#include "setup/drawing/deviations.h"

#include <QBoxLayout>
#include <QPushButton>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

int countRows(const QList<CheckRow> &rows, State state)
{
    return int(std::ranges::count(rows, state, &CheckRow::state));
}

QList<CheckRow> errorsAmong(QList<CheckRow> rows)
{
    rows.removeIf([](const CheckRow &row) { return row.state != State::Error; });
    return rows;
}

int displayRank(const CheckRow &row)
{
    if (row.isProblem())
        return row.state == State::Error ? 0 : 1;
    if (row.state == State::Passed)
        return 2;
    return row.state == State::Hint ? 4 : 3;
}

bool needsDetails(const CheckRow &row)
{
    const bool isLink = row.actions.size() == 1 && row.actions.first().isLink;
    return row.field != nullptr || (!isLink && !(row.detail.isEmpty() && row.actions.isEmpty()));
}

/// Returns the hosts of the services whose connection test has failed.
QStringList hostsOfFailedTests(const ConnectionTests &tests)
{
    QStringList hosts;
    for (const ProbeReport &report : tests.reports()) {
        if (report.status == State::Error && report.service != ServiceId::Hosts)
            hosts.append(report.target.contains("://"_L1) ? QUrl(report.target).host()
                                                          : readHost(report.target).name);
    }
    hosts.removeAll(QString());
    return hosts;
}

} // namespace

ReadinessPanel::ReadinessPanel(PlanSession &session, PlanPage &page, const MissingView &missing)
    : m_session(session),
      m_page(page),
      m_tests(session.connectionTests()),
      m_missing(missing),
      m_costs(new CostView(session)),
      m_heading(newHeading({}, 1.15)),
      m_problemList(new CauseList),
      m_deviations(new DeviationList),
      m_divider(new QWidget),
      m_resultList(new CauseList),
      m_statusLabel(new SecondaryLabel),
      m_testButton(newLinkButton({}, u"testAllButton"_s))
{
    setObjectName(u"readiness"_s);
    setAccessibleName(tr("Test results"));
    arrangeWidgets();
    connect(m_deviations, &DeviationList::fieldRequested, &page, &PlanPage::goToFieldRequested);
    m_testButton->setToolTip(tr("Test the connections of the whole plan (Ctrl+T)"));
    connect(m_testButton, &QPushButton::clicked, this, [this] {
        if (m_tests.counts().runningCount > 0)
            m_tests.stop();
        else
            emit testRequested();
    });
    connect(&m_tests, &ConnectionTests::changed, this, &ReadinessPanel::changed);
}

void ReadinessPanel::arrangeWidgets()
{
    constexpr qreal kWidthLines = 14.5;
    const Grid grid(this);
    const int inset = grid.lines(4.0 / 9);
    setFixedWidth(grid.lines(kWidthLines));
    auto *column = newLayout<QVBoxLayout>(this, 1.0 / 4);
    column->setContentsMargins(inset, grid.lines(3.0 / 4), inset, inset);
    m_heading->setObjectName(u"readinessHeading"_s);
    m_heading->setContentsMargins(inset, 0, inset, 0);
    m_heading->setWordWrap(true);
    column->addWidget(m_costs);
    m_costs->hide();
    column->addWidget(m_heading);
    newLayout<QVBoxLayout>(m_divider)->addWidget(newHairline());
    m_divider->setContentsMargins(QMargins() + inset);
    auto *body = new PageBody;
    body->contentLayout()->setSpacing(0);
    for (QWidget *part :
         std::initializer_list<QWidget *>{m_problemList, m_deviations, m_divider, m_resultList})
        body->contentLayout()->addWidget(part);
    body->contentLayout()->addStretch();
    column->addWidget(body, 1);
    m_statusLabel->setObjectName(u"readinessStatus"_s);
    m_statusLabel->setFontScale(0.9);
    auto *lastLine = newLayout<QHBoxLayout>();
    lastLine->setContentsMargins(inset, 0, inset, 0);
    lastLine->addWidget(m_statusLabel, 1);
    lastLine->addWidget(m_testButton);
    column->addLayout(lastLine);
}

void ReadinessPanel::paintEvent(QPaintEvent * /*event*/)
{
    fillBox(*this, panelColour(palette()));
}

void ReadinessPanel::refresh(DeployTarget &target, bool showsRemarks)
{
    const Readiness readiness = target.readiness();
    const QList<CheckRow> serviceRows = rowsForServices(readiness, target.createsDatabases());
    m_needs = serviceRows;
    const QList<CheckRow> targetRows = rowsOfTarget(target);
    QList<CheckRow> rows =
        rowsForIssues(m_session.issues().ofRules() + m_session.issues().ofImport()) + serviceRows;
    if (const Review *comparison = target.comparison().review) {
        const QList<CheckRow> passwordRows = rowsForPasswordsOfNodes(readiness, *comparison);
        m_needs += passwordRows;
        rows = passwordRows + rowsForComparison(*comparison, showsRemarks) + rows;
    }
    const QList<CheckRow> portRows = rowsForFailedChecks(m_page, m_tests.reports(ServiceId::Hosts));
    rows += targetRows + portRows;
    QList<CheckRow> testRows = serviceRows + portRows;
    QList<CheckRow> blockingRows = rowsForIssues(m_session.issues().ofRules());
    if (target.reasonNotReady().isEmpty())
        testRows += targetRows;
    else
        blockingRows += targetRows;
    m_failedTests.clear();
    for (const CheckRow &row : errorsAmong(testRows))
        m_failedTests.append(row.title);
    showDeviations();
    showRows(errorsAmong(blockingRows), withPassedServicesFolded(rows));
    showTestState(countRows(m_rows, State::Error) > 0 ? headingForErrors(testRows)
                                                      : headingWithoutErrors(rows));
}

QList<CheckRow> ReadinessPanel::detailedRows() const
{
    // Each row has several widgets, so a mistake on hundreds of hosts would block the window.
    constexpr qsizetype kMaxDetailedRows = 24;
    QList<CheckRow> rows = m_rows;
    rows.removeIf(std::not_fn(needsDetails));
    return rows.mid(0, kMaxDetailedRows);
}

QString ReadinessPanel::problemCountText() const
{
    const auto guessCount = int(std::ranges::count(m_rows, "differs"_L1, &CheckRow::icon));
    QStringList counts{
        errorAndWarningCountText({.errors = countRows(m_rows, State::Error),
                                  .warnings = countRows(m_rows, State::Warning) - guessCount})};
    if (const int questionCount = m_deviations->count() + guessCount; questionCount > 0)
        counts.append(tr("%n questions", nullptr, questionCount));
    counts.removeAll(QString());
    return counts.join(u", "_s);
}

QList<CheckRow> ReadinessPanel::unmetNeeds(bool includesUntested) const
{
    QList<CheckRow> rows;
    QStringList untested;
    for (const CheckRow &row : m_needs) {
        if (row.isProblem() && std::ranges::count(rows, row.id, &CheckRow::id) == 0)
            rows.append({row.id, row.state, row.title, row.detail});
        else if (row.state == State::NotChecked && includesUntested)
            untested += {withFullStop(row.title), row.detail};
    }
    if (!untested.isEmpty())
        rows.append({u"untested"_s, State::Warning, tr("Not everything was tested"),
                     untested.join(u' ').simplified()});
    std::ranges::stable_sort(rows, {}, displayRank);
    return rows;
}

QList<CheckRow> ReadinessPanel::rowsForServices(const Readiness &readiness, bool createsDatabases)
{
    QList<CheckRow> rows;
    for (const ReadinessRow &service : readiness.rows) {
        if (service.service == nullptr || service.isAbout(ServiceId::Hosts))
            continue;
        QList<CheckRow> own =
            rowsForService(m_session, m_page, readiness, service, createsDatabases);
        const bool needsPassword = service.action() == ReadinessRow::Action::CorrectPassword ||
                                   !m_tests.missingPasswordNames(service.service->id).isEmpty();
        if (const QString name = service.passwordNames.value(service.passwordNames.size() - 1);
            needsPassword && m_missing.passwordField(name) != nullptr)
            own.first().actions = {{tr("Enter its password"), u"enterPasswordButton"_s,
                                    [this, name] { emit passwordRequested(name); }, true}};
        rows += own;
    }
    return rows;
}

/// Returns the rows of `target` without those whose cause is shown elsewhere.
QList<CheckRow> ReadinessPanel::rowsOfTarget(DeployTarget &target) const
{
    const QStringList failedHosts = hostsOfFailedTests(m_tests);
    const bool lacksFiles = !m_missing.fileRequest().isEmpty() ||
                            m_missing.covers(IssueFlag::UnreadableJar) ||
                            !m_session.clusterKeys().reasonNotReady().isEmpty();
    QList<CheckRow> rows = target.checkRows();
    rows.removeIf([&](const CheckRow &row) {
        const auto isNamed = [&row](const QString &host) {
            return row.title.contains(host + u':');
        };
        return (lacksFiles && row.id == kComparisonRowId) ||
               (row.isOfService && std::ranges::any_of(failedHosts, isNamed));
    });
    return rows;
}

/// Returns a row for each password in which this computer differs from the nodes, and one that
/// offers to change a password.
QList<CheckRow> ReadinessPanel::rowsForPasswordsOfNodes(const Readiness &readiness,
                                                        const Review &comparison)
{
    QList<CheckRow> rows;
    for (const QString &name : namesOf(comparison.passwords, Password::State::Differing)) {
        CheckRow row{u"otherPassword:"_s + name, State::Hint,
                     tr("The nodes keep another %1 password than the one on this computer")
                         .arg(serviceTitlesForPasswords(m_session.plan(), {name}))};
        if (std::ranges::any_of(readiness.rows, [&](const ReadinessRow &service) {
                return service.passwordNames.contains(name) && hasSignedIn(m_session, service);
            })) {
            row.state = State::Warning;
            row.detail = tr("The server accepts yours, so it may refuse theirs.");
            row.actions = {{tr("Give the nodes this password"), u"deployPasswordButton"_s,
                            [this, name] { m_session.passwords().setIsNew(name, true); }}};
        }
        rows.append(row);
    }
    const QStringList required = missingRequiredPasswordNames(m_session.plan(), {});
    const auto isKept = [&required](const Password &password) {
        return password.staysOnNode() && required.contains(password.name);
    };
    const bool haveNodesPasswords = comparison.isFilesOnly
                                        ? std::ranges::any_of(comparison.passwords, isKept)
                                        : hasDeployedNodes(comparison);
    if (haveNodesPasswords || !m_session.passwords().newNames().isEmpty())
        rows.append(rowForPasswordChange());
    return rows;
}

CheckRow ReadinessPanel::rowForPasswordChange()
{
    const QString id = u"passwordsOfNodes"_s;
    const QString buttonName = u"changePasswordButton"_s;
    if (const QStringList &names = m_session.passwords().newNames(); !names.isEmpty())
        return {id,
                State::Hint,
                tr("The nodes get the new %1 password")
                    .arg(serviceTitlesForPasswords(m_session.plan(), names)),
                {},
                {{tr("Keep old &password"), buttonName, [this] { keepOldPasswords(m_session); }}}};
    const auto openPopover = [this] {
        if (m_passwordChangePopover == nullptr)
            m_passwordChangePopover = new PasswordChange(m_session, &m_page);
        m_passwordChangePopover->open(m_testButton);
    };
    return {id,
            State::Hint,
            tr("The nodes keep their passwords"),
            {},
            {{tr("Change &password..."), buttonName, openPopover, true}}};
}

QList<CheckRow> ReadinessPanel::rowsForComparison(const Review &comparison, bool showsRemarks)
{
    QList<CheckRow> rows;
    if (const std::optional<PastDeployment> &last = comparison.lastDeployment;
        last && !comparison.revertedKeys.isEmpty()) {
        CheckRow row{u"behind"_s, State::Warning, tr("This plan lacks a deployed change"),
                     tr("Deploying it would revert that change. Last deployment: %1.")
                         .arg(last->timeAndAuthor())};
        if (last->plan)
            row.actions = {{tr("Take over the change"), u"takeOverChangeButton"_s,
                            [this, stored = *last->plan, keys = comparison.revertedKeys] {
                                m_session.update(tr("change of the last deployment"),
                                                 [&](ClusterPlan &plan) {
                                                     plan = withSettingsOf(plan, stored, keys);
                                                 });
                            }}};
        rows.append(row);
    }
    for (const QString &remark : showsRemarks ? comparison.remarks() : QStringList())
        rows.append({u"remark:"_s + remark, State::Hint, remark});
    return rows;
}

/// Returns a row for each error and warning whose cause has no other row. Many issues of one rule,
/// such as one for each node, share a row.
QList<CheckRow> ReadinessPanel::rowsForIssues(QList<Issue> issues) const
{
    constexpr int kMaxRowsOfRule = 2;
    const QStringList failedHosts = hostsOfFailedTests(m_tests);
    issues.removeIf([&](const Issue &issue) {
        return issue.severity == Severity::Hint || m_missing.covers(issue.flags) ||
               (issue.has(IssueFlag::UnlistedHost) &&
                failedHosts.contains(issue.where.section(u'/', 1)));
    });
    QList<CheckRow> rows;
    QSet<QString> foldedRules;
    for (const Issue &issue : std::as_const(issues)) {
        if (foldedRules.contains(issue.id))
            continue;
        CheckRow row{issueRowId(issue), stateForSeverity(issue.severity), issue.message,
                     withFixInstructions(issue.detail, issue.fix)};
        if (const auto count = int(std::ranges::count(issues, issue.id, &Issue::id));
            count > kMaxRowsOfRule) {
            foldedRules.insert(issue.id);
            row.title = tr("%1 (and %n more)", nullptr, count - 1).arg(issue.message);
        }
        if (!stepForPlanKey(issue.where).isEmpty())
            row.actions = {goToFieldAction(m_page, issue.where)};
        rows.append(row);
    }
    return rows;
}

/// Returns `rows` with one row for all services that have passed their test.
QList<CheckRow> ReadinessPanel::withPassedServicesFolded(QList<CheckRow> rows)
{
    const auto isFoldable = [](const CheckRow &row) {
        return row.isOfService && row.state == State::Passed;
    };
    const auto count = int(std::ranges::count_if(rows, isFoldable));
    if (count == 0)
        return rows;
    const CheckAction toggle{m_showsPassedServices ? tr("Hide the results")
                                                   : tr("Show the results"),
                             u"showTestResultsButton"_s,
                             [this] {
                                 m_showsPassedServices = !m_showsPassedServices;
                                 emit changed();
                             },
                             true};
    const QString title = count == std::ranges::count_if(rows, &CheckRow::isOfService)
                              ? tr("%n services respond", nullptr, count)
                              : tr("%n other services respond", nullptr, count);
    const qsizetype firstIndex = std::ranges::find_if(rows, isFoldable) - rows.begin();
    rows.insert(firstIndex, {u"passedServices"_s, State::Passed, title, {}, {toggle}});
    if (!m_showsPassedServices)
        rows.removeIf(isFoldable);
    return rows;
}

/// Shows the `blockingRows`, which disable the main button, and then `rows` by their urgency.
/// Rows with the same ID are one row.
void ReadinessPanel::showRows(const QList<CheckRow> &blockingRows, QList<CheckRow> rows)
{
    std::ranges::stable_sort(rows, {}, displayRank);
    rows = blockingRows + rows;
    QSet<QString> ids;
    rows.removeIf([&ids](const CheckRow &row) {
        const bool isRepeated = ids.contains(row.id);
        ids.insert(row.id);
        return isRepeated;
    });
    m_rows = rows;
    QList<CheckRow> problems;
    QList<CheckRow> results;
    QStringList spokenRows;
    for (CheckRow row : std::as_const(m_rows)) {
        spokenRows.append(spokenText(row));
        if (needsDetails(row))
            row.actions = {{tr("Show the details"), u"showDetailsButton"_s,
                            [this] { emit detailsRequested(); }}};
        (row.isProblem() ? problems : results).append(row);
    }
    m_problemList->setRows(problems);
    m_resultList->setRows(results);
    m_divider->setVisible(!results.isEmpty() && !problemCountText().isEmpty());
    setAccessibleDescription(spokenRows.join(u' '));
}

/// The odd folder of an analyzer is an error already, so it needs no question.
void ReadinessPanel::showDeviations()
{
    QList<Deviation> deviations = findDeviations(m_session.plan());
    deviations.removeIf([this](const Deviation &deviation) {
        return std::ranges::any_of(
            m_session.issues().ofSettings({deviation.where}), [](const Issue &issue) {
                return issue.has(IssueFlag::UnequalFolders) && issue.severity == Severity::Error;
            });
    });
    m_deviations->setDeviations(deviations);
}

/// Returns the heading that counts the errors. It names their source if all are among `testRows`,
/// or if all are issues of the plan.
QString ReadinessPanel::headingForErrors(const QList<CheckRow> &testRows) const
{
    const int count = countRows(m_rows, State::Error);
    const auto hasAllErrors = [this](const QList<CheckRow> &rows) {
        return std::ranges::all_of(m_rows, [&rows](const CheckRow &row) {
            return row.state != State::Error || std::ranges::count(rows, row.id, &CheckRow::id) > 0;
        });
    };
    if (hasAllErrors(testRows))
        return tr("%n tests failed", nullptr, count);
    return hasAllErrors(rowsForIssues(m_session.issues().ofRules() + m_session.issues().ofImport()))
               ? tr("The plan has %n errors", nullptr, count)
               : errorAndWarningCountText({.errors = count});
}

/// Returns the heading for `rows`, of which none is an error.
QString ReadinessPanel::headingWithoutErrors(const QList<CheckRow> &rows) const
{
    const ConnectionTestCounts counts = m_tests.counts();
    if (counts.runningCount > 0 || countRows(rows, State::Running) > 0)
        return tr("Testing...");
    if (const QString problems = problemCountText(); !problems.isEmpty())
        return problems;
    const bool hasAnyPassed = countRows(rows, State::Passed) > 0;
    if (!hasAnyPassed && !counts.lastTestEndedAt.isValid())
        return tr("Nothing was tested");
    if (!hasAnyPassed || counts.stoppedCount > 0)
        return tr("Not everything was tested");
    return countRows(rows, State::NotChecked) > 0 ? tr("No test has failed")
                                                  : tr("All tests passed");
}

void ReadinessPanel::showTestState(const QString &heading)
{
    m_heading->setText(heading);
    const ConnectionTestCounts counts = m_tests.counts();
    const bool hasResults = counts.lastTestEndedAt.isValid();
    QString status;
    if (counts.runningCount > 0)
        status = tr("Testing %1 of %2")
                     .arg(counts.targetCount - counts.runningCount)
                     .arg(counts.targetCount);
    else if (hasResults)
        status = tr("Tested at %1").arg(counts.lastTestEndedAt.time().toString(u"HH:mm"_s));
    m_statusLabel->setText(status);
    const bool wasTesting = std::exchange(m_isTesting, counts.runningCount > 0);
    m_testButton->setText(m_isTesting  ? tr("S&top test")
                          : hasResults ? tr("&Test again")
                                       : tr("&Test all"));
    if (wasTesting && !m_isTesting)
        announce(*this, heading + u". "_s + accessibleDescription());
}

} // namespace das
