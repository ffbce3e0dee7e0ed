#include "setup/services/clockdifference.h"

#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_clockdifference {

class TestClockDifference : public QObject {
    Q_OBJECT

private slots:
    void status_depends_on_the_size_of_the_clock_difference_data()
    {
        QTest::addColumn<int>("remoteClockLeadMs"); // The lead of the remote clock in milliseconds.
        QTest::addColumn<int>("resolution");
        QTest::addColumn<State>("status");
        QTest::addColumn<int>("difference");
        QTest::addColumn<QString>("words");
        QTest::newRow("no difference") << 0 << 0 << State::Passed << 0 << u"agree"_s;
        QTest::newRow("one second ahead") << 1000 << 0 << State::Passed << 1000 << u"agree"_s;
        QTest::newRow("more than a second ahead")
            << 1001 << 0 << State::Warning << 1001 << u"1 s ahead"_s;
        QTest::newRow("more than a second behind")
            << -2500 << 0 << State::Warning << -2500 << u"2.5 s behind"_s;
        QTest::newRow("resolution of one second excuses a lag")
            << -1900 << 1000 << State::Passed << -900 << u"agree"_s;
        QTest::newRow("resolution of one second does not excuse a lead")
            << 1500 << 1000 << State::Warning << 1500 << u"1.5 s ahead"_s;
        QTest::newRow("far ahead")
            << 31'000 << 0 << State::Warning << 31'000 << u"before the first start"_s;
        QTest::newRow("far behind")
            << -31'000 << 0 << State::Warning << -31'000 << u"before the first start"_s;
    }
    void status_depends_on_the_size_of_the_clock_difference()
    {
        QFETCH(const int, remoteClockLeadMs);
        QFETCH(const int, resolution);
        QFETCH(const QString, words);
        const QDateTime localTime = QDateTime::fromMSecsSinceEpoch(1'795'000'000'000, Qt::UTC);
        const CheckResult result =
            checkClockDifference(u"db.test"_s, localTime.addMSecs(remoteClockLeadMs), localTime,
                                 std::chrono::milliseconds(resolution));
        QTEST(result.status, "status");
        QTEST(result.details.value("differenceMs"_L1).toInt(), "difference");
        const QString text = result.summary + u". "_s + result.hint;
        QVERIFY2(text.contains(words), qPrintable(text));
        QCOMPARE(result.hint.isEmpty(), result.status == State::Passed);
    }

    void http_date_is_parsed_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("seconds");
        QTest::newRow("date") << u"Sun, 22 Nov 2026 04:09:41 GMT"_s << qint64(1'795'320'581);
        QTest::newRow("empty") << QString() << qint64(-1);
        QTest::newRow("not a date") << u"yesterday"_s << qint64(-1);
        QTest::newRow("other zone") << u"Sun, 22 Nov 2026 04:09:41 +0200"_s << qint64(-1);
    }
    void http_date_is_parsed()
    {
        QFETCH(const QString, text);
        const std::optional<QDateTime> date = parseHttpDate(text);
        QTEST(date ? date->toSecsSinceEpoch() : qint64(-1), "seconds");
    }
};

const test::Registration<TestClockDifference> registration;

} // namespace das::tst_clockdifference

#include "tst_clockdifference.moc"
