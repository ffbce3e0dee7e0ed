#include "base/pack/jardownloads.h"
#include "frame/session/connectiontests.h"
#include "frame/steps/stepmodel.h"
#include "frame/widgets/checklist.h"
#include "setup/deploy/readinesspanel.h"
#include "setup/diagram/diagramview.h"
#include "setup/drawing/topologystate.h"
#include "setup/services/probecatalog.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"
#include "support/timeouts.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QFile>
#include <QLabel>

using namespace Qt::StringLiterals;

namespace das::tst_oneverdict {

namespace {

/// The verdicts as the names of their icons, from the best to the worst.
const QStringList kVerdicts{u"ok"_s, u"todo"_s, u"running"_s, u"warning"_s, u"error"_s};

QString worstOf(const QStringList &verdicts)
{
    qsizetype worst = -1;
    for (const QString &verdict : verdicts)
        worst = std::max(worst, kVerdicts.indexOf(verdict));
    return kVerdicts.value(worst);
}

QStringList verdictsOfRows(const QList<CheckRow> &rows)
{
    QStringList verdicts;
    for (const CheckRow &row : rows)
        verdicts.append(row.icon.isEmpty() ? stateIconName(row.state) : row.icon);
    return verdicts;
}

/// Returns the worst verdict in the panel of the Review page. All services but one are in order, so
/// it is the verdict on that one. The hosts and the sample's default key concern no service.
QString verdictOfReviewPanel(test::WizardDriver &driver)
{
    QList<CheckRow> rows = driver.find<ReadinessPanel>(u"readiness"_s)->rows();
    rows.removeIf([](const CheckRow &row) {
        return row.id == "hosts"_L1 || row.title.contains("default private key"_L1);
    });
    QStringList verdicts = verdictsOfRows(rows);
    // Review lists missing jars on a tab, in place of a warning in the panel.
    if (driver.find<CheckList>(u"missingList"_s)
            ->accessibleDescription()
            .contains("Without the"_L1))
        verdicts.append(u"warning"_s);
    return worstOf(verdicts);
}

struct ServiceStep {
    QString id;
    ServiceId service; ///< The test that a row of the test data disturbs.
    QStringList cardIds;
    PlanSession::PlanEdit changeAddress;
    PlanSession::PlanEdit makeError;
};

const QList<ServiceStep> kSteps{
    {u"databases"_s,
     ServiceId::Databases,
     {kDatabaseCardId},
     [](ClusterPlan &plan) { ++plan.connection().port; },
     [](ClusterPlan &plan) { plan.connection().driverClass = u"org.postgresql.Driver"_s; }},
    {u"event-store"_s,
     ServiceId::ZooKeeper,
     {kZooKeeperCardId, kHBaseCardId, kHdfsCardId},
     [](ClusterPlan &plan) { ++plan.eventStore.zookeeperPort; },
     [](ClusterPlan &plan) { plan.eventStore.dfsDataDir = u"relative"_s; }},
    {u"deployment-synchronizer"_s,
     ServiceId::Subversion,
     {kSubversionCardId},
     [](ClusterPlan &plan) { plan.deploymentSync.url += u"/other"_s; },
     [](ClusterPlan &plan) { plan.deploymentSync.autoCommitNodeId = u"nobody"_s; }}};

/// Returns the results of a test in the situation `name`.
QList<test::FakeCheckResult> resultsFor(const QString &name, const ProbeTask &task)
{
    using enum State;
    test::FakeCheckResult server{CheckId::Server, Passed, u"It responds"_s};
    test::FakeCheckResult signIn{CheckId::SignIn, Passed, u"Signed in"_s};
    test::FakeCheckResult databases{CheckId::Databases, Passed, u"All exist"_s};
    const DatabaseInventory oneMissing{.missing = {u"regdb"_s}};
    if (name == "warning"_L1)
        server = {CheckId::Server, Warning, u"It is old"_s};
    else if (name == "failed"_L1)
        return {{CheckId::Server, Error, u"It is down"_s}};
    else if (name == "refused"_L1)
        return {server, {CheckId::SignIn, Error, u"Access denied"_s}};
    else if (name == "partly tested"_L1)
        databases = {CheckId::Databases, NotChecked, u"They were not checked"_s};
    else if (name == "not ready"_L1)
        databases = {CheckId::Databases,
                     Warning,
                     u"1 is missing"_s,
                     {},
                     {.databases = oneMissing, .fix = SuggestedFix::CreateDatabases}};
    else if (name == "needs an administrator"_L1)
        databases = {CheckId::Databases,
                     Error,
                     u"1 is missing"_s,
                     u"Run the SQL"_s,
                     {.databases = oneMissing, .fix = SuggestedFix::RunSql}};
    QList<test::FakeCheckResult> results{server, signIn, databases};
    results.removeIf([&task](const auto &result) {
        return result.id != CheckId::Server && !task.checks.contains(result.id);
    });
    return results;
}

/// The sample plan, in which `situation` applies to the first server of `step`. All other tests
/// pass.
class Walk {
public:
    Walk(const ServiceStep &step, const QString &situation) : m_step(step), m_situation(situation)
    {
        const QString sample = driver.files().path(u"sample"_s);
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, sample}).exitCode, 0);
        QVERIFY_OK(driver.session().open(sample + u"/sample.dasplan"_s));
        driver.session().passwords().set(kDatabasePasswordName, u"mysql-pass"_s);
        driver.session().passwords().set(kSvnPasswordName, u"svn-pass"_s);
        tests().disableAutomaticTests();
        tests().setTaskFactory([this](const ProbeInput &input) { return fakeTasks(input); });
    }

    void bringAboutSituation()
    {
        if (m_situation != "jar missing"_L1) { // The nodes of the sandbox's pack need no jars.
            const QString pack = driver.files().path(kSamplePackFileName);
            QVERIFY(
                QFile::copy(driver.session().resolvePath(driver.session().plan().source), pack));
            driver.session().update({}, [&pack](ClusterPlan &plan) { plan.source = pack; });
        }
        for (const Service &service : allServices()) {
            if (m_situation != "untested"_L1 || service.id != m_step.service)
                tests().start({service.id});
        }
        waitForTests();
        if (m_situation == "plan error"_L1)
            driver.session().update({}, m_step.makeError);
        if (m_situation == "stale"_L1 || m_situation == "not signed in"_L1)
            driver.session().update({}, m_step.changeAddress);
        if (m_situation == "not signed in"_L1)
            tests().renew({m_step.service});
        waitForTests();
    }

    QString verdictOfSideList()
    {
        const QModelIndex row = driver.wizard().findChild<StepModel *>()->indexOfStep(m_step.id);
        return stateIconName(row.data(StepModel::StateRole).value<State>());
    }

    /// Returns the worst of the Connection panel, the line of the databases and the fields' errors.
    QString verdictOfPage()
    {
        QStringList verdicts = verdictsOfRows(driver.find<CheckList>(u"testConnection"_s)->rows());
        const QWidget *page = driver.find(u"page-"_s + m_step.id);
        if (const auto *heading = page->findChild<QLabel *>(u"databasesHeading"_s);
            heading != nullptr && heading->text().contains("not ready"_L1))
            verdicts.append(u"warning"_s);
        if (!driver.isNextEnabled())
            verdicts.append(u"error"_s);
        return worstOf(verdicts);
    }

    QString verdictOfDrawing()
    {
        static const QMap<QString, QString> verdictByWords{
            {u"Test passed"_s, u"ok"_s},     {u"Not tested"_s, u"todo"_s},
            {u"Partly tested"_s, u"todo"_s}, {u"Testing"_s, u"running"_s},
            {u"Warning"_s, u"warning"_s},    {u"Error"_s, u"error"_s},
            {u"No response"_s, u"error"_s}};
        QStringList verdicts;
        for (const QString &id : m_step.cardIds) {
            const QString label = driver.find<DiagramView>(u"topologyView"_s)->card(id).label;
            verdicts.append(verdictByWords.value(label.section(u", "_s, -1), u"error"_s));
        }
        return worstOf(verdicts);
    }

    test::WizardDriver driver;

private:
    ConnectionTests &tests() { return driver.session().connectionTests(); }

    void waitForTests()
    {
        QTRY_COMPARE(tests().counts().runningCount, m_situation == "testing"_L1 ? 1 : 0);
    }

    QList<ProbeTask> fakeTasks(const ProbeInput &input) const
    {
        QList<ProbeTask> tasks = probeTasks(input);
        bool hasFoundServer = false;
        for (ProbeTask &task : tasks) {
            const bool isAffected =
                task.service == m_step.service && !std::exchange(hasFoundServer, true);
            const bool hangs = isAffected && m_situation == "testing"_L1;
            task = test::fakeConnectionTest(task.service, task.target, task.where,
                                            resultsFor(isAffected ? m_situation : QString(), task),
                                            hangs ? std::make_shared<QSemaphore>() : nullptr);
        }
        return tasks;
    }

    const ServiceStep &m_step;
    QString m_situation;
};

} // namespace

/// Walks through the states of each service step, and compares the places that show them.
class TestOneVerdict : public QObject {
    Q_OBJECT

private slots:
    void all_places_agree_data()
    {
        QTest::addColumn<int>("stepIndex");
        QTest::addColumn<QString>("situation");
        QTest::addColumn<QString>("verdict");
        const auto addRows = [](const char *situation, const char *verdict,
                                const QList<int> &stepIndexes = {0, 1, 2}) {
            for (const int i : stepIndexes)
                QTest::addRow("%s, %s", qPrintable(kSteps[i].id), situation)
                    << i << QString::fromLatin1(situation) << QString::fromLatin1(verdict);
        };
        addRows("untested", "todo");
        addRows("testing", "running");
        addRows("passed", "ok");
        addRows("warning", "warning");
        addRows("failed", "error");
        addRows("stale", "todo");
        addRows("plan error", "error");
        addRows("refused", "error", {0, 2});
        addRows("not signed in", "todo", {0, 2});
        addRows("jar missing", "warning", {0, 2});
        addRows("partly tested", "todo", {0});
        addRows("not ready", "warning", {0});
        addRows("needs an administrator", "warning", {0});
    }

    void all_places_agree()
    {
        QFETCH(const int, stepIndex);
        QFETCH(const QString, situation);
        QFETCH(const QString, verdict);
        Walk walk(kSteps[stepIndex], situation);
        walk.bringAboutSituation();
        QVERIFY(walk.driver.wizard().goToStep(u"review"_s));
        QTRY_VERIFY2(verdictOfReviewPanel(walk.driver) == verdict,
                     qPrintable(walk.driver.detail()));
        QTRY_COMPARE(walk.verdictOfDrawing(), verdict);
        QVERIFY(walk.driver.wizard().goToStep(kSteps[stepIndex].id));
        QTRY_COMPARE(walk.verdictOfSideList(), verdict);
        QTRY_COMPARE(walk.verdictOfPage(), verdict);
        walk.driver.wizard().resize(1024, 700);
        walk.driver.saveScreenshot(u"verdict-%1-%2"_s.arg(kSteps[stepIndex].id, situation));
    }

    void step_that_was_jumped_over_shows_what_review_shows()
    {
        test::WizardDriver driver;
        ClusterPlan plan = driver.session().plan();
        plan.eventStore.eventRetentionDays = -1;
        driver.session().start(plan);
        const auto state = [&driver] {
            const auto *steps = driver.wizard().findChild<StepModel *>();
            return steps->indexOfStep(u"event-store"_s).data(StepModel::StateRole).value<State>();
        };
        QVERIFY(driver.wizard().page(u"event-store"_s) != nullptr);
        QVERIFY(driver.wizard().goToStep(u"nodes"_s));
        QCOMPARE(state(), State::NotChecked);
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QCOMPARE(state(), State::Error);
    }
};

const test::Registration<TestOneVerdict, QApplication> registration;

} // namespace das::tst_oneverdict

#include "tst_oneverdict.moc"
