#include "base/plan/databases.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "frame/session/plansession.h"
#include "frame/steps/stepmodel.h"
#include "frame/steps/stepnames.h"
#include "support/testmain.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_steps {

namespace {

Issue issueWithSeverity(Severity severity)
{
    Issue issue;
    issue.severity = severity;
    return issue;
}

QList<Step> sampleSteps()
{
    return {{.id = u"product"_s, .title = u"Start"_s, .isReachable = true},
            {.id = u"cluster"_s,
             .title = u"Cluster"_s,
             .status = {.summary = u"1 error"_s, .state = State::Error},
             .isReachable = true,
             .isCurrent = true},
            {.id = u"review"_s, .title = u"Changes"_s}};
}

} // namespace

class TestSteps : public QObject {
    Q_OBJECT

private slots:
    void chinese_sentences_get_one_chinese_full_stop()
    {
        QCOMPARE(withFixInstructions(u"节点。"_s, {u"启动"_s}), u"节点。 启动。"_s);
    }

    void every_plan_setting_with_an_error_has_a_page()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        for (const PlanValue &value : allPlanValues(plan))
            QVERIFY2(!stepForPlanKey(value.key).isEmpty(), qPrintable(value.key));
        QCOMPARE(stepForPlanKey(planKeyForPassword(kDatabasePasswordName)), u"databases"_s);
        QCOMPARE(stepForPlanKey(planKeyForPassword(kSvnPasswordName)),
                 u"deployment-synchronizer"_s);
    }

    void innodb_belongs_to_the_databases_only()
    {
        const QString key = u"eventStore/innoDb"_s;
        QCOMPARE(stepForPlanKey(key), u"databases"_s);
        QVERIFY(!matchesAnySettingPrefix(key, planKeysEditedByStep(u"event-store"_s)));
        QCOMPARE(stepForPlanKey(u"eventStore/keepDays"_s), u"event-store"_s);
    }

    void unreachable_step_is_disabled()
    {
        StepModel model;
        model.setSteps(sampleSteps());
        QVERIFY(model.flags(model.indexOfStep(u"cluster"_s)).testFlag(Qt::ItemIsEnabled));
        QVERIFY(!model.flags(model.indexOfStep(u"review"_s)).testFlag(Qt::ItemIsEnabled));
    }

    void accessible_text_has_name_state_and_summary()
    {
        StepModel model;
        model.setSteps(sampleSteps());
        QCOMPARE(model.indexOfStep(u"cluster"_s).data(Qt::AccessibleTextRole).toString(),
                 u"Cluster, error, 1 error, current"_s);
    }

    void status_change_updates_one_row_without_a_reset()
    {
        StepModel model;
        const QAbstractItemModelTester tester(&model);
        QList<Step> steps = sampleSteps();
        model.setSteps(steps);
        QSignalSpy resetSpy(&model, &StepModel::modelReset);
        QSignalSpy changedSpy(&model, &StepModel::dataChanged);
        steps[1].status = {.summary = u"2 Spark masters"_s};
        model.setSteps(steps);
        QCOMPARE(resetSpy.count(), 0);
        QCOMPARE(changedSpy.count(), 1);
        QCOMPARE(model.index(1).data(StepModel::SummaryRole).toString(), u"2 Spark masters"_s);
    }

    void step_status_combines_page_state_and_issues_data()
    {
        QTest::addColumn<StepStatus>("own");
        QTest::addColumn<bool>("visited");
        QTest::addColumn<QList<Severity>>("severities");
        QTest::addColumn<StepStatus>("shown");
        const StepStatus statusWithSummaryOnly{.summary = u"2 Spark masters"_s};
        const StepStatus statusWithSubject{.summary = u"7 nodes"_s, .subject = u"7 nodes"_s};
        const StepStatus untestedStatus{.summary = u"1 connection not tested"_s,
                                        .state = State::Warning};
        const StepStatus unneededStatus{.summary = u"No servers"_s, .state = State::None};
        const StepStatus undeployedStatus{.summary = u"Not deployed"_s, .state = State::NotChecked};
        QTest::newRow("summary is unchanged without issues")
            << statusWithSummaryOnly << true << QList<Severity>{} << statusWithSummaryOnly;
        QTest::newRow("hints do not count")
            << statusWithSummaryOnly << true << QList<Severity>{Severity::Hint}
            << statusWithSummaryOnly;
        QTest::newRow("unvisited page shows no summary")
            << statusWithSummaryOnly << false << QList<Severity>{Severity::Error}
            << StepStatus{.summary = {}, .state = State::NotChecked};
        QTest::newRow("page that reports NotVisited itself keeps its summary")
            << undeployedStatus << true << QList<Severity>{} << undeployedStatus;
        QTest::newRow("errors and warnings are counted")
            << statusWithSummaryOnly << true
            << QList<Severity>{Severity::Error, Severity::Error, Severity::Warning}
            << StepStatus{.summary = u"2 errors, 1 warning"_s, .state = State::Error};
        QTest::newRow("subject precedes the issue counts")
            << statusWithSubject << true << QList<Severity>{Severity::Error}
            << StepStatus{.summary = u"7 nodes, 1 error"_s,
                          .state = State::Error,
                          .subject = u"7 nodes"_s};
        QTest::newRow("untested connection and a warning are both shown")
            << untestedStatus << true << QList<Severity>{Severity::Warning}
            << StepStatus{.summary = u"1 connection not tested, 1 warning"_s,
                          .state = State::Warning};
        QTest::newRow("warning of the page does not hide an error")
            << untestedStatus << true << QList<Severity>{Severity::Error}
            << StepStatus{.summary = u"1 error"_s, .state = State::Error};
        QTest::newRow("page that is not needed ignores errors")
            << unneededStatus << true << QList<Severity>{Severity::Error} << unneededStatus;
    }
    void step_status_combines_page_state_and_issues()
    {
        QFETCH(const StepStatus, own);
        QFETCH(const bool, visited);
        QFETCH(const QList<Severity>, severities);
        QFETCH(const StepStatus, shown);
        QList<Issue> issues;
        for (const Severity severity : severities)
            issues.append(issueWithSeverity(severity));
        const StepStatus actual = combineStatusWithIssues(own, visited, issues);
        QCOMPARE(actual.summary, shown.summary);
        QCOMPARE(actual, shown);
    }
};

const test::Registration<TestSteps, QApplication> registration;

} // namespace das::tst_steps

#include "tst_steps.moc"
