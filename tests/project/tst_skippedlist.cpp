// Tests packaging/skipped.sh, which lists the skipped tests at the end of packaging/test.sh.
#include "support/stock.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_example {

/// Produces the real output of Qt Test for each way in which a test can be skipped. Only
/// TestSkippedList runs this test.
class ExampleTest : public QObject {
    Q_OBJECT

private slots:
    void passes_without_skipping() { QVERIFY(!test::projectRootFolder().isEmpty()); }
    /// Is skipped entirely, because the WSO2 product packs are not available.
    void skips_without_product_packs() { DAS_NEEDS_PRODUCT_PACKS(); }
    /// Passes, but reports that its cases for the WSO2 product packs were skipped.
    void skips_some_cases_without_product_packs() { QVERIFY(test::unpackedPackNames().isEmpty()); }
    void skips_every_data_row_data()
    {
        QTest::addColumn<int>("number");
        QTest::newRow("first") << 1;
        QTest::newRow("second") << 2;
    }
    void skips_every_data_row() { QSKIP("only root (user 0) can mount"); }
};

const test::Registration<ExampleTest> registration;

} // namespace das::tst_example

namespace das::tst_skippedlist {

class TestSkippedList : public QObject {
    Q_OBJECT

private slots:
    void lists_each_skipped_function_once_under_its_reason()
    {
        QCOMPARE(runAndListSkippedTests(QString()),
                 "Skipped tests, by reason:\n\n  "_ba + test::kMissingPacksMessage +
                     "\n"
                     "    tst_example: skips_some_cases_without_product_packs (some cases)\n"
                     "    tst_example: skips_without_product_packs\n"
                     "\n"
                     "  only root (user 0) can mount\n"
                     "    tst_example: skips_every_data_row\n");
    }

    void reports_that_nothing_was_skipped()
    {
        QCOMPARE(runAndListSkippedTests(u"passes_without_skipping"_s), "No test was skipped.\n"_ba);
    }

private:
    /// Runs one function of ExampleTest with CTest, or all if `function` is empty, and returns the
    /// output of the script.
    static QByteArray runAndListSkippedTests(const QString &function)
    {
        const QTemporaryDir folder;
        QFile tests(folder.filePath(u"CTestTestfile.cmake"_s));
        if (!tests.open(QIODevice::WriteOnly))
            return {};
        tests.write(u"add_test(tst_example [[%1]] tst_example %2)\n"_s
                        .arg(QCoreApplication::applicationFilePath(), function)
                        .toUtf8());
        tests.close();

        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"DAS_SETUP_STOCK"_s, folder.filePath(u"missing"_s));
        environment.remove(u"CI"_s);
        QProcess shell;
        shell.setProcessEnvironment(environment);
        shell.setWorkingDirectory(folder.path());
        shell.start(u"sh"_s,
                    {u"-c"_s, u"ctest >/dev/null && sh \"$0\" Testing/Temporary/LastTest.log"_s,
                     test::projectRootFolder() + u"/packaging/skipped.sh"_s});
        shell.waitForFinished(-1);
        return shell.readAllStandardOutput();
    }
};

const test::Registration<TestSkippedList> registration;

} // namespace das::tst_skippedlist

#include "tst_skippedlist.moc"
