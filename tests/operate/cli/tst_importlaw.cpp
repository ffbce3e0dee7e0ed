#include "base/profile/profilecatalog.h"
#include "cli/frame/cli.h"
#include "support/exhaustive.h"
#include "support/localpair.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_importlaw {

/// Tests that the next commands accept what `import` has accepted.
class TestImportLaw : public QObject {
    Q_OBJECT

    static bool reportsError(const test::CliRun &run)
    {
        return QString::fromUtf8(run.out + run.err)
            .contains(QRegularExpression(uR"((^|: |\n)error  )"_s));
    }

    /// Verifies `check` and `diff` for the imported plan of `pair`.
    static void verifyPlanIsAccepted(const test::LocalPair &pair, const test::CliRun &import)
    {
        QVERIFY2(!reportsError(import), (import.out + import.err).constData());
        QVERIFY(import.err.contains("Next: das-setup diff "));
        const test::CliRun check = pair.run(u"check"_s);
        QVERIFY2(!reportsError(check), check.out.constData());
        const test::CliRun diff = pair.run(u"diff"_s);
        QVERIFY2(diff.exitCode == ExitDone || diff.exitCode == ExitIssuesFound,
                 diff.err.constData());
    }

    /// Verifies that purging can be turned on without a password, and that no datasource changes.
    static void verifyHarmlessChange(test::LocalPair &pair)
    {
        const QString datasources = u"datasources/master-datasources.xml"_s;
        const QString node = QDir(pair.path({})).relativeFilePath(pair.plan.nodes.first().home);
        const QByteArray before = pair.file(datasources, node);
        const bool changesDatasources = pair.run(u"diff"_s).out.contains(datasources.toUtf8());
        pair.plan.eventStore.eventRetentionDays = 77;
        const test::CliRun deployment = pair.run(u"deploy"_s, {u"--local"_s, u"--yes"_s});
        QVERIFY2(deployment.exitCode == ExitDone, (deployment.err + deployment.out).constData());
        QVERIFY(pair.file(u"analytics/analytics-config.xml"_s, node)
                    .contains("<data-retention-days>77<"));
        QVERIFY(changesDatasources || pair.file(datasources, node) == before);
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));
    }

private slots:
    void pair_that_was_set_up_by_hand_data()
    {
        QTest::addColumn<QString>("product");
        for (const ProductProfile &profile : builtInProfiles()) {
            if (test::isExhaustiveRun() || profile.id == "wso2ei-6.1.1"_L1)
                QTest::newRow(qPrintable(profile.id)) << profile.id;
        }
    }
    void pair_that_was_set_up_by_hand()
    {
        QFETCH(const QString, product);
        test::LocalPair pair(product);
        qputenv(kDatabasePasswordVariable, "mysql-Passw0rd");
        pair.simulateManualSetup();
        qunsetenv(kDatabasePasswordVariable);
        DAS_RUN_STEP(verifyPlanIsAccepted(pair, pair.import()));
        verifyHarmlessChange(pair);
    }

    void single_server_on_embedded_databases()
    {
        test::LocalPair pair;
        QVERIFY(QDir().mkpath(pair.path(u"node1/repository/logs"_s)));
        QVERIFY_OK(writeFile(pair.path(u"node1/repository/logs/wso2carbon.log"_s),
                             "Starting WSO2 Carbon...\n", kPublicFileMode));
        DAS_RUN_STEP(verifyPlanIsAccepted(pair, pair.import({u"node1"_s})));
        QVERIFY(!pair.run(u"diff"_s).err.contains("mysql.password"));
        verifyHarmlessChange(pair);
    }

    void folder_with_only_the_changed_files()
    {
        test::LocalPair pair;
        const QString file = u"datasources/analytics-datasources.xml"_s;
        pair.edit(file, u"<url>jdbc:h2:[^<]*"_s, u"<url>jdbc:mysql://192.0.2.10:3306/events"_s);
        QVERIFY(QDir().mkpath(pair.path(u"kept/repository/conf/datasources"_s)));
        QVERIFY_OK(writeFile(pair.path(u"kept/repository/conf/"_s + file),
                             pair.file(file).replace("org.h2.Driver", "com.mysql.jdbc.Driver"),
                             kPublicFileMode));
        DAS_RUN_STEP(verifyPlanIsAccepted(pair, pair.import({u"kept"_s})));
        QVERIFY(pair.run(u"diff"_s).err.contains("Only the files in its folder were compared"));
        // Nothing shows that a single server's "home" on this computer is the imported server.
        NodePlan &node = pair.plan.nodes.first();
        node.home = pair.path(u"node1"_s);
        QVERIFY(pair.deploy().err.contains("(\"localFolder\" in the plan file)"));
        node.localFolder = node.home;
        pair.edit(file, u"org.h2.Driver"_s, u"com.mysql.jdbc.Driver"_s);
        verifyHarmlessChange(pair);
    }

    /// Each of these cases is a script that edits a configured pair as a real user did.
    void field_case_data()
    {
        DAS_NEEDS_PRODUCT_PACKS();
        if (test::fieldCasesFolder().isEmpty())
            QSKIP("The cases of real users are missing. They are not part of this repository.");
        QTest::addColumn<QString>("name");
        const QDir cases(test::fieldCasesFolder());
        // The nodes of this case need no HDFS address, which only their files can show.
        const QString quickCase = u"19-events-in-hbase-index-in-mysql"_s;
        QTest::newRow(qPrintable(quickCase)) << quickCase;
        if (!test::isExhaustiveRun())
            return;
        for (const QString &name : cases.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            if (cases.exists(name + u"/edit.py"_s) && !cases.exists(name + u"/product"_s))
                QTest::newRow(qPrintable(name)) << name;
        }
    }
    void field_case()
    {
        QFETCH(const QString, name);
        const QString productFile = test::fieldCasesFolder() + u'/' + name + u"/product"_s;
        test::LocalPair pair(
            QString::fromUtf8(readFile(productFile).value_or("wso2das-3.1.0").trimmed()));
        qputenv("DAS_SETUP", QFile::encodeName(test::cliProgram()));
        QCOMPARE(QProcess::execute(u"sh"_s, {test::fieldCasesFolder() + u"/build.sh"_s, name,
                                             pair.path(u"case"_s)}),
                 0);
        const test::CliRun import = pair.import({u"case/das1"_s, u"case/das2"_s});
        if (reportsError(import))
            return;
        DAS_RUN_STEP(verifyPlanIsAccepted(pair, import));
        verifyHarmlessChange(pair);
    }
};

const test::Registration<TestImportLaw> registration;

} // namespace das::tst_importlaw

#include "tst_importlaw.moc"
