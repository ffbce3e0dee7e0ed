#include "setup/deploy/readinesspanel.h"

#include "frame/connections/connectionstatus.h"
#include "frame/session/connectiontests.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/screenreader.h"
#include "setup/deploy/deployrisks.h"
#include "setup/deploy/deploytarget.h"
#include "setup/deploy/deviationlist.h"
#include "setup/deploy/servicerows.h"
#include "setup/drawing/deviations.h"
#include "setup/product/missingjars.h"
#include "setup/review/interactiverun.h"
#include "setup/review/passwordchange.h"

#include <QPushButton>

#include <algorithm>

namespace das {

namespace {

using RowState = CheckRow::State;

QString objectNameOfPasswordField(const QString &name)
{
    static const QHash<QString, QString> names{
        {kDatabasePasswordName, u"writeDatabasePasswordEdit"_s},
        {kSvnPasswordName, u"writeSvnPasswordEdit"_s},
        {kAdminPasswordName, u"writeAdminPasswordEdit"_s},
        {kKeystorePasswordName, u"writeKeystorePasswordEdit"_s}};
    return names.value(name, u"writePasswordEdit-"_s + name);
}

QString passwordLabel(const ClusterPlan &plan, const QString &name)
{
    if (name == kAdminPasswordName)
        return ReadinessPanel::tr("Administrator password");
    return name == kKeystorePasswordName
               ? ReadinessPanel::tr("Keystore password")
               : ReadinessPanel::tr("%1 password").arg(serviceTitlesForPasswords(plan, {name}));
}

int countRows(const QList<CheckRow> &rows, RowState state)
{
    return int(std::ranges::count(rows, state, &CheckRow::state));
}

QList<CheckRow> errorsAmong(QList<CheckRow> rows)
{
    rows.removeIf([](const CheckRow &row) { return row.state != RowState::Error; });
    return rows;
}

/// Rows with a field come first, so that arriving results do not move them.
int displayRank(const CheckRow &row)
{
    if (row.field != nullptr)
        return 0;
    if (row.isProblem())
        return row.state == RowState::Error ? 1 : 2;
    return row.state == RowState::Hint ? 4 : 3;
}

} // namespace

QString passwordRequestText(const ClusterPlan &plan, const QString &name)
{
    if (name == kAdminPasswordName)
        return plan.security.adminPasswordExists
                   ? ReadinessPanel::tr("Enter the cluster's existing administrator password")
                   : ReadinessPanel::tr("Enter or generate the administrator password");
    if (name == kKeystorePasswordName)
        return ReadinessPanel::tr("Enter the keystore password");
    return ReadinessPanel::tr("Enter the %1 password").arg(serviceTitlesForPasswords(plan, {name}));
}

ReadinessPanel::ReadinessPanel(PlanSession &session, PlanPage &page)
    : ReadinessPanel(session, page, newLinkButton({}, u"testAllButton"_s))
{
}

ReadinessPanel::ReadinessPanel(PlanSession &session, PlanPage &page, QPushButton *testButton)
    : CheckPanel(tr("Test results"), u"readiness"_s, testButton),
      m_session(session),
      m_page(page),
      m_tests(session.connectionTests()),
      m_testButton(testButton),
      m_jars(new MissingJars(page, session)),
      m_risks(new DeployRisks(*list())),
      m_deviations(new DeviationList)
{
    constexpr qreal kWidthLines = 14.5;
    setFixedWidth(Grid(this).lines(kWidthLines));
    addBelowList(m_deviations);
    connect(m_deviations, &DeviationList::fieldRequested, &page, &PlanPage::goToFieldRequested);
    m_testButton->setToolTip(tr("Test the connections of the whole plan (Ctrl+T)"));
    connect(m_testButton, &QPushButton::clicked, this, [this] {
        if (m_tests.counts().runningCount > 0)
            m_tests.stop();
        else
            emit testRequested();
    });
    connect(m_jars, &MissingJars::changed, this, &ReadinessPanel::changed);
    connect(m_risks, &DeployRisks::changed, this, &ReadinessPanel::changed);
    connect(&m_tests, &ConnectionTests::changed, this, &ReadinessPanel::changed);
}

void ReadinessPanel::reset()
{
    m_requestedPasswordNames.clear();
    m_showsPassedServices = false;
    m_risks->rowsFor({});
}

void ReadinessPanel::refresh(DeployTarget &target, const Review *comparison, bool showsRemarks)
{
    m_requestedPasswordNames += target.missingPasswords();
    const Readiness readiness = m_tests.readiness(target.packs());
    const QList<CheckRow> serviceRows = rowsForServices(readiness, target.createsDatabases());
    m_needs = serviceRows;
    if (target.mayNodesLackJars())
        m_needs.append(m_jars->row(target.packs()));
    for (const Issue &issue : m_session.issues()) {
        if (issue.id == "jar.unreadable"_L1)
            m_needs.append(rowForIssue(issue));
    }
    QList<CheckRow> rows = rowsForIssues(m_session.issues() + m_session.importIssues()) + m_needs +
                           rowsForOtherPasswords(m_needs);
    if (comparison != nullptr) {
        const QList<CheckRow> passwordRows = rowsForPasswordsOfNodes(readiness, *comparison);
        m_needs += passwordRows;
        rows = passwordRows + rowsForComparison(*comparison, showsRemarks) + rows;
    }
    const QList<CheckRow> nameRows =
        rowsForFailedChecks(m_page, m_tests.reports({kHostsProbeName}));
    const QList<CheckRow> targetRows = target.checkRows();
    rows += targetRows + nameRows +
            m_risks->rowsFor(target.isAlreadyDeployed() ? Review() : target.review());
    QList<CheckRow> testRows = serviceRows + nameRows;
    QList<CheckRow> blockingRows = rowsForIssues(m_session.issues());
    if (target.reasonNotReady().isEmpty())
        testRows += targetRows;
    else
        blockingRows += targetRows;
    m_failedTests.clear();
    for (const CheckRow &row : errorsAmong(testRows))
        m_failedTests.append(row.title);
    showRows(errorsAmong(blockingRows), withPassedServicesFolded(rows));
    m_deviations->setDeviations(findDeviations(m_session.plan()));
    showTestState(countRows(m_problems, RowState::Error) > 0 ? headingForErrors(testRows)
                                                             : headingWithoutErrors(rows, target));
}

int ReadinessPanel::deviationCount() const
{
    return m_deviations->count();
}

QString ReadinessPanel::reasonNotReady() const
{
    if (m_jars->isDownloading())
        return tr("Downloading the jars...");
    return m_tests.counts().runningCount > 0 ? tr("Testing the connections...")
                                             : m_risks->reasonNotReady();
}

QList<CheckRow> ReadinessPanel::unmetNeeds(bool includesUntested) const
{
    QList<CheckRow> rows;
    QStringList untested;
    for (const CheckRow &row : m_needs) {
        if (row.isProblem() && std::ranges::count(rows, row.id, &CheckRow::id) == 0)
            rows.append({row.id, row.state, row.title, row.detail});
        else if (row.state == RowState::NotChecked && includesUntested)
            untested += {withFullStop(row.title), row.detail};
    }
    if (!untested.isEmpty())
        rows.append({u"untested"_s, RowState::Warning, tr("Not everything was tested"),
                     untested.join(u' ').simplified()});
    std::ranges::stable_sort(rows, {}, displayRank);
    return rows;
}

QList<CheckRow> ReadinessPanel::rowsForServices(const Readiness &readiness, bool createsDatabases)
{
    QList<CheckRow> rows;
    for (const ReadinessRow &service : readiness.rows) {
        if (service.subject == ReadinessRow::Subject::Jars ||
            service.subject == ReadinessRow::Subject::Hosts)
            continue;
        QList<CheckRow> own =
            rowsForService(m_session, m_page, readiness, service, createsDatabases);
        offerPassword(own.first(), service);
        // Two servers may share a password, which has only one field.
        if (own.first().field != nullptr &&
            std::ranges::count(rows, own.first().field, &CheckRow::field) > 0)
            own.first().field = nullptr;
        rows += own;
    }
    return rows;
}

/// Adds the field for the password of `service` to `row` if the password is needed or was refused.
/// If only the test needs it, the row gets a link that shows the field.
void ReadinessPanel::offerPassword(CheckRow &row, const ReadinessRow &service)
{
    if (service.passwordNames.isEmpty())
        return;
    const QString name = service.passwordNames.last();
    if (service.action() == ReadinessRow::Action::CorrectPassword)
        m_requestedPasswordNames.append(name);
    if (m_requestedPasswordNames.contains(name))
        return addPasswordField(row, name);
    if (row.state != RowState::NotChecked || m_session.secrets().contains(name))
        return;
    row.actions.append({tr("Enter its password"), u"enterPasswordButton"_s, [this, name] {
                            m_requestedPasswordNames.append(name);
                            emit changed();
                            m_passwordFields.value(name)->setFocus();
                        }});
}

void ReadinessPanel::addPasswordField(CheckRow &row, const QString &name)
{
    PasswordField *&field = m_passwordFields[name];
    if (field == nullptr) {
        field = new PasswordField(m_session, name, objectNameOfPasswordField(name), list());
        field->hide();
    }
    field->setAccessibleName(passwordLabel(m_session.plan(), name));
    row.field = field;
    if (!m_session.secrets().contains(name)) {
        row.state = RowState::Warning;
        row.title = passwordRequestText(m_session.plan(), name);
    }
}

/// Returns a row for each requested password whose field none of `serviceRows` has.
QList<CheckRow> ReadinessPanel::rowsForOtherPasswords(const QList<CheckRow> &serviceRows)
{
    QList<CheckRow> rows;
    m_requestedPasswordNames.removeDuplicates();
    for (const QString &name : std::as_const(m_requestedPasswordNames)) {
        CheckRow row{u"password:"_s + name, RowState::Hint, passwordLabel(m_session.plan(), name)};
        addPasswordField(row, name);
        if (std::ranges::count(serviceRows, row.field, &CheckRow::field) == 0)
            rows.append(row);
    }
    return rows;
}

/// Returns a row for each password in which this computer differs from the nodes, and one that
/// offers to change a password.
QList<CheckRow> ReadinessPanel::rowsForPasswordsOfNodes(const Readiness &readiness,
                                                        const Review &comparison)
{
    QList<CheckRow> rows;
    for (const QString &name : namesOf(comparison.passwords, Password::State::Differing)) {
        CheckRow row{u"otherPassword:"_s + name, RowState::Hint,
                     tr("The nodes keep another %1 password than the one on this computer")
                         .arg(serviceTitlesForPasswords(m_session.plan(), {name}))};
        if (std::ranges::any_of(readiness.rows, [&](const ReadinessRow &service) {
                return service.passwordNames.contains(name) && hasSignedIn(m_session, service);
            })) {
            row.state = RowState::Warning;
            row.detail = tr("The server accepts yours, so it may refuse theirs.");
            row.actions = {{tr("Give the nodes this password"), u"deployPasswordButton"_s,
                            [this, name] { m_session.setPasswordIsNew(name, true); }}};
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
    if (haveNodesPasswords || !m_session.newPasswordNames().isEmpty())
        rows.append(rowForPasswordChange());
    return rows;
}

CheckRow ReadinessPanel::rowForPasswordChange()
{
    const QString id = u"passwordsOfNodes"_s;
    const QString buttonName = u"changePasswordButton"_s;
    if (const QStringList &names = m_session.newPasswordNames(); !names.isEmpty())
        return {id,
                RowState::Hint,
                tr("The nodes get the new %1 password")
                    .arg(serviceTitlesForPasswords(m_session.plan(), names)),
                {},
                {{tr("Keep old &password"), buttonName,
                  [this] { m_session.clearNewPasswordNames(); }}}};
    const auto openPopover = [this] {
        if (m_passwordChangePopover == nullptr)
            m_passwordChangePopover = new PasswordChange(m_session, &m_page);
        m_passwordChangePopover->open(m_testButton);
    };
    return {id,
            RowState::Hint,
            tr("The nodes keep their passwords"),
            {},
            {{tr("Change &password..."), buttonName, openPopover}}};
}

QList<CheckRow> ReadinessPanel::rowsForComparison(const Review &comparison, bool showsRemarks)
{
    QList<CheckRow> rows;
    if (const std::optional<PastDeployment> &last = comparison.lastDeployment;
        last && !comparison.revertedKeys.isEmpty()) {
        CheckRow row{u"behind"_s, RowState::Warning, tr("This plan lacks a deployed change"),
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
        rows.append({u"remark:"_s + remark, RowState::Hint, remark});
    return rows;
}

CheckRow ReadinessPanel::rowForIssue(const Issue &issue)
{
    CheckRow row{u"issue:"_s + issue.message, checkState(issue.severity), issue.message};
    if (issue.fix.apply) {
        row.detail = withFullStop(issue.fix.label);
        row.actions.append(
            {tr("Apply fix"), u"applyFixButton"_s, [this, issue] { m_session.applyFix(issue); }});
    }
    row.actions.append(goToFieldAction(m_page, issue.where));
    return row;
}

QList<CheckRow> ReadinessPanel::rowsForIssues(const QList<Issue> &issues)
{
    QList<CheckRow> rows;
    for (const Issue &issue : issues) {
        if (issue.severity != Severity::Hint)
            rows.append(rowForIssue(issue));
    }
    return rows;
}

/// Returns `rows` with one row for all services that have passed their test. A row with a password
/// field stays, because the user may be typing in it.
QList<CheckRow> ReadinessPanel::withPassedServicesFolded(QList<CheckRow> rows)
{
    const auto isFoldable = [](const CheckRow &row) {
        return row.isOfService && row.state == RowState::Passed && row.field == nullptr;
    };
    const auto count = int(std::ranges::count_if(rows, isFoldable));
    if (count == 0)
        return rows;
    const CheckAction toggle{m_showsPassedServices ? tr("Hide the results")
                                                   : tr("Show the results"),
                             u"showTestResultsButton"_s, [this] {
                                 m_showsPassedServices = !m_showsPassedServices;
                                 emit changed();
                             }};
    const QString title = count == std::ranges::count_if(rows, &CheckRow::isOfService)
                              ? tr("%n services respond", nullptr, count)
                              : tr("%n other services respond", nullptr, count);
    const qsizetype firstIndex = std::ranges::find_if(rows, isFoldable) - rows.begin();
    rows.insert(firstIndex, {u"passedServices"_s, RowState::Passed, title, {}, {toggle}});
    if (!m_showsPassedServices)
        rows.removeIf(isFoldable);
    return rows;
}

/// Shows the `blockingRows`, which disable the main button, and then `rows` by their urgency.
/// Rows with the same ID are one row.
void ReadinessPanel::showRows(const QList<CheckRow> &blockingRows, QList<CheckRow> rows)
{
    // Each row has several widgets, so a mistake in hundreds of nodes would block the window.
    constexpr qsizetype kMaxListedRows = 24;
    std::ranges::stable_sort(rows, {}, displayRank);
    rows = blockingRows + rows;
    QSet<QString> ids;
    rows.removeIf([&ids](const CheckRow &row) {
        const bool isRepeated = ids.contains(row.id);
        ids.insert(row.id);
        return isRepeated;
    });
    m_problems = rows;
    m_problems.removeIf([](const CheckRow &row) { return !row.isProblem(); });
    if (const auto hiddenCount = int(rows.size() - kMaxListedRows); hiddenCount > 0) {
        rows.resize(kMaxListedRows);
        rows.append(
            {u"more"_s, RowState::Hint,
             tr("%n more rows follow when those above are resolved", nullptr, hiddenCount)});
    }
    list()->setRows(rows);
}

/// Returns the heading that counts the errors. It names their source if all are among `testRows`,
/// or if all are issues of the plan.
QString ReadinessPanel::headingForErrors(const QList<CheckRow> &testRows)
{
    const int count = countRows(m_problems, RowState::Error);
    const auto hasAllErrors = [this](const QList<CheckRow> &rows) {
        return std::ranges::all_of(m_problems, [&rows](const CheckRow &row) {
            return row.state != RowState::Error ||
                   std::ranges::count(rows, row.id, &CheckRow::id) > 0;
        });
    };
    if (hasAllErrors(testRows))
        return tr("%n tests failed", nullptr, count);
    return hasAllErrors(rowsForIssues(m_session.issues() + m_session.importIssues()))
               ? tr("The plan has %n errors", nullptr, count)
               : errorAndWarningCountText({.errors = count});
}

/// Returns the heading for `rows`, of which none is an error.
QString ReadinessPanel::headingWithoutErrors(const QList<CheckRow> &rows,
                                             const DeployTarget &target) const
{
    const ConnectionTestCounts counts = m_tests.counts();
    if (m_jars->isDownloading())
        return tr("Downloading...");
    if (counts.runningCount > 0 || countRows(rows, RowState::Running) > 0)
        return tr("Testing...");
    if (const auto count =
            int(std::ranges::count_if(m_requestedPasswordNames, [this](const QString &name) {
                return !m_session.secrets().contains(name);
            })))
        return tr("%n passwords are missing", nullptr, count);
    if (std::ranges::count(m_problems, u"jars"_s, &CheckRow::id) > 0)
        return tr("Jars are missing");
    if (!m_problems.isEmpty())
        return errorAndWarningCountText({.warnings = m_problems.size()});
    // A way to deploy that contacts no host has no test of the hosts, and its row says so.
    const bool isAnyUntested = std::ranges::any_of(rows, [&target](const CheckRow &row) {
        return row.state == RowState::NotChecked &&
               (row.id != "hosts"_L1 || target.contactsHosts());
    });
    const bool hasAnyPassed = std::ranges::any_of(rows, [](const CheckRow &row) {
        return row.state == RowState::Passed && (row.isOfService || row.id == "hosts"_L1);
    });
    if (!hasAnyPassed && !counts.lastTestEndedAt.isValid())
        return tr("Nothing was tested");
    return !hasAnyPassed || isAnyUntested || counts.stoppedCount > 0
               ? tr("Not everything was tested")
               : tr("All tests passed");
}

void ReadinessPanel::showTestState(const QString &heading)
{
    setHeading(heading);
    const ConnectionTestCounts counts = m_tests.counts();
    const bool hasResults = counts.lastTestEndedAt.isValid();
    QString status;
    if (counts.runningCount > 0)
        status = tr("Testing %1 of %2")
                     .arg(counts.targetCount - counts.runningCount)
                     .arg(counts.targetCount);
    else if (hasResults)
        status = tr("Tested at %1").arg(counts.lastTestEndedAt.time().toString(u"HH:mm"_s));
    setStatus(status);
    const bool wasTesting = std::exchange(m_isTesting, counts.runningCount > 0);
    m_testButton->setText(m_isTesting  ? tr("S&top test")
                          : hasResults ? tr("&Test again")
                                       : tr("&Test all"));
    if (wasTesting && !m_isTesting)
        announce(*this, heading + u". "_s + list()->accessibleDescription());
}

} // namespace das
