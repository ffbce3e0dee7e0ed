#include "plan/databases.h"
#include "plan/planvalues.h"
#include "plan/sampleplan.h"
#include "steps/stepmodel.h"
#include "steps/stepnames.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;

Q_DECLARE_METATYPE(das::StepStatus)

namespace das {

namespace {

Issue issue(Severity severity)
{
    Issue found;
    found.severity = severity;
    return found;
}

QList<Step> someSteps()
{
    return {{.id = u"start"_s, .title = u"Start"_s, .isReachable = true},
            {.id = u"cluster"_s,
             .title = u"Cluster"_s,
             .status = {.summary = u"1 error"_s, .state = StepState::Error},
             .isReachable = true,
             .isCurrent = true},
            {.id = u"review"_s, .title = u"Changes"_s}};
}

} // namespace

class TestSteps : public QObject {
    Q_OBJECT

private slots:
    void every_key_of_an_error_has_a_page()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        for (const PlanValue &value : allPlanValues(plan))
            QVERIFY2(!stepOfKey(value.key).isEmpty(), qPrintable(value.key));
        QCOMPARE(stepOfKey(planKeyForPassword(kDatabasePasswordName)), u"databases"_s);
        QCOMPARE(stepOfKey(planKeyForPassword(kSvnPasswordName)), u"deployment-synchronizer"_s);
    }

    void unreachable_step_is_disabled()
    {
        StepModel model;
        model.setSteps(someSteps());
        QVERIFY(model.flags(model.indexOfStep(u"cluster"_s)).testFlag(Qt::ItemIsEnabled));
        QVERIFY(!model.flags(model.indexOfStep(u"review"_s)).testFlag(Qt::ItemIsEnabled));
    }

    void accessible_text_has_name_state_and_summary()
    {
        StepModel model;
        model.setSteps(someSteps());
        QCOMPARE(model.indexOfStep(u"cluster"_s).data(Qt::AccessibleTextRole).toString(),
                 u"Cluster, error, 1 error, current"_s);
    }

    void status_change_updates_one_row_without_a_reset()
    {
        StepModel model;
        const QAbstractItemModelTester tester(&model);
        QList<Step> steps = someSteps();
        model.setSteps(steps);
        QSignalSpy reset(&model, &StepModel::modelReset);
        QSignalSpy changed(&model, &StepModel::dataChanged);
        steps[1].status = {.summary = u"2 Spark masters"_s};
        model.setSteps(steps);
        QCOMPARE(reset.count(), 0);
        QCOMPARE(changed.count(), 1);
        QCOMPARE(model.index(1).data(StepModel::SummaryRole).toString(), u"2 Spark masters"_s);
    }

    void status_combines_page_state_and_issues_data()
    {
        QTest::addColumn<StepStatus>("own");
        QTest::addColumn<bool>("visited");
        QTest::addColumn<QList<Severity>>("severities");
        QTest::addColumn<StepStatus>("shown");
        const StepStatus value{.summary = u"2 Spark masters"_s};
        const StepStatus nodes{.summary = u"7 nodes"_s, .subject = u"7 nodes"_s};
        const StepStatus unproved{.summary = u"1 connection not tested"_s,
                                  .state = StepState::Warning};
        const StepStatus locked{.summary = u"written 14:21"_s, .state = StepState::Locked};
        const StepStatus unwritten{.summary = u"Not deployed"_s, .state = StepState::NotVisited};
        QTest::newRow("value without findings") << value << true << QList<Severity>{} << value;
        QTest::newRow("hints do not count")
            << value << true << QList<Severity>{Severity::Hint} << value;
        QTest::newRow("not visited says nothing")
            << value << false << QList<Severity>{Severity::Error}
            << StepStatus{.summary = {}, .state = StepState::NotVisited};
        QTest::newRow("own state not visited keeps its words")
            << unwritten << true << QList<Severity>{} << unwritten;
        QTest::newRow("errors and warnings are counted")
            << value << true << QList<Severity>{Severity::Error, Severity::Error, Severity::Warning}
            << StepStatus{.summary = u"2 errors, 1 warning"_s, .state = StepState::Error};
        QTest::newRow("subject stands before the counts")
            << nodes << true << QList<Severity>{Severity::Error}
            << StepStatus{.summary = u"7 nodes, 1 error"_s,
                          .state = StepState::Error,
                          .subject = u"7 nodes"_s};
        QTest::newRow("connection and warning")
            << unproved << true << QList<Severity>{Severity::Warning}
            << StepStatus{.summary = u"1 connection not tested, 1 warning"_s,
                          .state = StepState::Warning};
        QTest::newRow("locked stays locked")
            << locked << true << QList<Severity>{Severity::Error} << locked;
    }
    void status_combines_page_state_and_issues()
    {
        QFETCH(const StepStatus, own);
        QFETCH(const bool, visited);
        QFETCH(const QList<Severity>, severities);
        QFETCH(const StepStatus, shown);
        QList<Issue> issues;
        for (const Severity severity : severities)
            issues.append(issue(severity));
        const StepStatus actual = shownStatus(own, visited, issues);
        QCOMPARE(actual.summary, shown.summary);
        QCOMPARE(actual, shown);
    }
};

} // namespace das

QTEST_MAIN(das::TestSteps)
#include "tst_steps.moc"
