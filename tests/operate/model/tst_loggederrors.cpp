#include "operate/logs/knownerrors.h"
#include "operate/logs/logfacts.h"
#include "support/errorlogs.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_loggederrors {

using test::kDataServiceLogger;
using test::kPlanLogger;
using test::kSparkExecutorLogger;
using test::makeLogLine;
using test::parseLogFacts;

/// Tests how the errors of a log are collected: how their texts are shortened and masked, how
/// repeated errors are grouped, and which later messages end them.
class TestLoggedErrors : public QObject {
    Q_OBJECT

private slots:
    void error_text_includes_the_innermost_exception_data()
    {
        QTest::addColumn<QString>("message");
        QTest::addColumn<QByteArray>("continuationLines");
        QTest::addColumn<QString>("text");
        QTest::newRow("no exception") << u"broken"_s << QByteArray("second line\n") << u"broken"_s;
        QTest::newRow("first exception")
            << u"broken"_s << QByteArray("a.b.NoLuckException: why\n\tat a.b.C.d(C.java:1)\n")
            << u"broken Caused by: NoLuckException: why"_s;
        QTest::newRow("last of several")
            << u"broken"_s
            << QByteArray("a.AException: x\n\tat a.B.c(B.java:1)\nCaused by: a.BError: y\n"
                          "\t... 3 more\nCaused by: java.io.IOException: password=s3cret\n")
            << u"broken Caused by: IOException: password=***"_s;
        QTest::newRow("without a reason")
            << u"broken: null"_s << QByteArray("java.lang.NullPointerException\n")
            << u"broken: null Caused by: NullPointerException"_s;
        QTest::newRow("cause is already in the message")
            << u"broken: why"_s << QByteArray("a.b.CException: why\n") << u"broken: why"_s;
        QTest::newRow("wrapped by Jaggery")
            << u"a.WrappedException: Wrapped b.ScriptException: a.WrappedException: Wrapped c.AxisFault: why"_s
            << QByteArray() << u"c.AxisFault: why"_s;
        // In this message of Carbon kernel 4.5.1, the cause follows a very long description.
        QTest::newRow("long message of the OSGi framework")
            << u"[SCR] Error while trying to bind reference Reference[name = configuration."
               "contextService.service, interface = org.wso2.carbon.utils.ConfigurationContext"
               "Service, policy = dynamic, cardinality = 0..1, target = null, bind = set"
               "ConfigurationContextService, unbind = unsetConfigurationContextService]"_s
            << QByteArray("\tDetails:\n\tProblematic reference = Reference[name = x]\n"
                          "\tbundle location = reference:file:../dropins/a.jar "
                          "java.lang.reflect.InvocationTargetException\n\tat a.B.c(B.java:1)\n"
                          "Caused by: java.lang.NullPointerException\n\tat a.B.c(B.java:2)\n")
            << u"NullPointerException: [SCR] Error while trying to bind reference Reference"
               "[name = configuration.contextService.service, interface = org.wso2.carbon."
               "utils.ConfigurationContextService,..."_s;
    }
    void error_text_includes_the_innermost_exception()
    {
        QFETCH(const QString, message);
        QFETCH(const QByteArray, continuationLines);
        QFETCH(const QString, text);
        QCOMPARE(parseLogFacts(makeLogLine("ERROR", "a.B", message) + continuationLines)
                     .unknownErrors.at(0)
                     .text(),
                 text);
    }

    void new_spark_client_ends_the_errors_of_a_failover()
    {
        const QByteArray outage =
            makeLogLine("ERROR", kSparkExecutorLogger,
                        u"No Spark master is available in the cluster to be elected as the "
                        "leader"_s) +
            makeLogLine("ERROR", "a.B", u"Cannot call methods on a stopped SparkContext."_s);
        const QByteArray fullDisk = makeLogLine("ERROR", "a.B", u"No space left on device"_s);
        const QByteArray recovery = makeLogLine(
            "INFO", kSparkExecutorLogger, u"Started Spark CLIENT in the cluster pointing to x"_s);
        const LogFacts recovered = parseLogFacts(outage + fullDisk + recovery);
        QCOMPARE(recovered.errors.size(), 1);
        QCOMPARE(recovered.errors[0].known->id, u"server.disk"_s);
        QCOMPARE(parseLogFacts(recovery + outage).errors.size(), 2);
    }

    void copied_state_ends_the_failures_to_copy_it()
    {
        const QByteArray failure = makeLogLine(
            "ERROR", "a.HAManager",
            u"CEP HA State syncing failed, No execution plans with name 'a' exist for tenant  -1234"_s);
        QCOMPARE(parseLogFacts(failure).errors.at(0).known->id, u"ha.no-plans"_s);
        const QByteArray success =
            makeLogLine("INFO", "a.HAManager", u"CEP HA State successfully synced."_s);
        QCOMPARE(parseLogFacts(failure + success).errors.size(), 0);
    }

    void different_unknown_errors_are_listed_separately()
    {
        const LogFacts facts = parseLogFacts(makeLogLine("WARN", "a.B", u"w"_s) +
                                             makeLogLine("ERROR", "a.B", u"order 17 failed"_s) +
                                             makeLogLine("FATAL", "a.B", u"two"_s) +
                                             makeLogLine("ERROR", "a.B", u"order 4f2 failed"_s));
        QCOMPARE(facts.unknownErrors.size(), 2);
        QCOMPARE(facts.unknownErrors[0].count, 2);
        QCOMPARE(facts.unknownErrors[0].place.line, 2);
        QCOMPARE(facts.unknownErrors[0].text(), u"order 4f2 failed"_s);
        QCOMPARE(facts.unknownErrors[1].place.line, 3);
    }

    void unknown_errors_are_grouped_without_their_values()
    {
        QByteArray log;
        for (const QString &value : {u"alice"_s, u"bob"_s}) {
            log += makeLogLine("ERROR", "a.B", u"Cannot find user "_s + value) +
                   makeLogLine("ERROR", "a.B", u"Rejected {\"name\":\"%1\"}"_s.arg(value)) +
                   makeLogLine("ERROR", "org.apache.spark.Task", u"Lost the task of "_s + value) +
                   makeLogLine("ERROR", "org.apache.sparkle.Task", u"Failed: "_s + value);
        }
        const LogFacts facts = parseLogFacts(log);
        QCOMPARE(facts.errors.size(), 1);
        QCOMPARE(facts.unknownErrors.size(), 3);
        for (const LoggedError &error : facts.errors + facts.unknownErrors)
            QCOMPARE(error.count, 2);
    }

    void only_the_last_state_of_an_execution_plan_counts()
    {
        const QByteArray failure =
            makeLogLine("ERROR", kPlanLogger,
                        u"Execution plan is not deployed and in inactive state : A.siddhiql"_s) +
            makeLogLine("ERROR", kPlanLogger, u"Can't deploy the execution plan: A.siddhiql"_s) +
            makeLogLine("INFO", kPlanLogger,
                        u"Execution plan deployment held back and in inactive state : B.siddhiql, "
                        "Dependency validation exception: x"_s);
        const QByteArray activation =
            makeLogLine("INFO", kPlanLogger,
                        u"Execution plan is deployed successfully and in active state  : A"_s) +
            makeLogLine("INFO", kPlanLogger,
                        u"Execution Plan was undeployed successfully : B.siddhiql"_s);
        const QList<LoggedError> errors = parseLogFacts(activation + failure).errors;
        QCOMPARE(errors.size(), 2);
        QCOMPARE(errors[0].signature, u"A.siddhiql"_s);
        QCOMPARE(errors[1].signature, u"B.siddhiql"_s);
        QCOMPARE(parseLogFacts(failure + activation).errors.size(), 0);
    }

    void each_failed_event_store_is_reported_until_it_is_deployed()
    {
        const char *deployerLogger = "a.AnalyticsEventStoreDeployer";
        const QString failureMessage = u"Unable to deploy the event store: "_s;
        const QByteArray log =
            makeLogLine("ERROR", deployerLogger, failureMessage + u"BIG_A.xml"_s) +
            makeLogLine("ERROR", deployerLogger, failureMessage + u"A.xml"_s);
        QCOMPARE(parseLogFacts(log).errors.size(), 2);
        const LogFacts facts = parseLogFacts(
            log + makeLogLine("INFO", deployerLogger,
                              u"Deployed successfully analytics event store: A.xml"_s));
        QCOMPARE(facts.errors.size(), 1);
        QCOMPARE(facts.errors[0].signature, u"BIG_A.xml"_s);
    }

    void flood_of_different_errors_does_not_hide_a_repeated_one()
    {
        QByteArray log = makeLogLine("ERROR", "a.B", u"again"_s).repeated(2);
        for (int i = 1; i < 100; ++i)
            log += makeLogLine("ERROR", "a.B", QString(i, u'x'));
        const LogFacts facts = parseLogFacts(log);
        QCOMPARE(facts.unknownErrors.size(), 20);
        QCOMPARE(facts.unknownErrors[0].count, 2);
    }

    void repeated_error_is_merged_with_first_line_and_last_text()
    {
        const LogFacts facts =
            parseLogFacts(makeLogLine("ERROR", kDataServiceLogger,
                                      u"Error in activating analytics data service: a"_s) +
                          makeLogLine("ERROR", kDataServiceLogger,
                                      u"Error in activating analytics data service: b"_s));
        QCOMPARE(facts.errors.size(), 1);
        QCOMPARE(facts.errors[0].count, 2);
        QCOMPARE(facts.errors[0].place.line, 1);
        QVERIFY(facts.errors[0].text().endsWith(u": b"_s));
    }

    void mysql_text_using_password_yes_is_not_masked()
    {
        const QString text = u"Access denied for user 'a'@'b' (using password: YES)"_s;
        QCOMPARE(parseLogFacts(makeLogLine("ERROR", "a.B", text)).errors.at(0).text(), text);
    }

    void passwords_are_masked_in_log_excerpts_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("option") << u"jdbc:mysql://h/d?user=u&password=s3cret&x=1"_s;
        QTest::newRow("URL") << u"Provided SVN URL is malformed: http://u:s3cret@h/r"_s;
        QTest::newRow("at sign in the password") << u"svn http://u:a@s3cret@h/r"_s;
        QTest::newRow("property") << u"{password = s3cret, user = u}"_s;
        QTest::newRow("upper case") << u"PASSWORD:s3cret"_s;
        QTest::newRow("quoted") << u"\"password\": \"s3cret\""_s;
        QTest::newRow("with a comma") << u"password=s3,s3cret"_s;
        QTest::newRow("Spark option") << u"OPTIONS (user \"u\", password \"s3cret\")"_s;
        QTest::newRow("Oracle URL") << u"jdbc:oracle:thin:u/s3cret@h:1521:x"_s;
        QTest::newRow("element") << u"<password>s3cret</password>"_s;
        QTest::newRow("braces") << u"jdbc:sqlserver://h;pwd={a;s3cret}"_s;
        QTest::newRow("slash") << u"http://u:a/s3cret@h/r"_s;
        QTest::newRow("key") << u"secretKey=s3cret"_s;
        QTest::newRow("header") << u"Authorization: Basic s3cret"_s;
        QTest::newRow("password where the text is truncated")
            << QString(185, u'x') + u"://u:s3cret-and-longer@h/r"_s;
    }
    void passwords_are_masked_in_log_excerpts()
    {
        QFETCH(const QString, text);
        const LogFacts facts = parseLogFacts(makeLogLine("ERROR", "a.B", text));
        const QString quoted = QList(facts.errors + facts.unknownErrors).at(0).text();
        QVERIFY2(!quoted.contains("s3c"_L1), qPrintable(quoted));
    }
};

const test::Registration<TestLoggedErrors> registration;

} // namespace das::tst_loggederrors

#include "tst_loggederrors.moc"
