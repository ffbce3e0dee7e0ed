#include "base/support/recentresults.h"
#include "support/testmain.h"

#include <QTest>

#include <expected>

namespace das::tst_recentresults {

class TestRecentResults : public QObject {
    Q_OBJECT

private slots:
    void equal_contents_are_computed_once_if_they_fit()
    {
        RecentResults<QByteArray, QByteArray> results(4);
        QByteArrayList computed;
        const auto toUpper = [&computed](const QByteArray &contents) {
            computed.append(contents);
            return contents.toUpper();
        };
        for (const char *contents : {"ab", "cd", "ab", "too long", "too long", "cd"})
            QCOMPARE(results.resultFor(contents, toUpper), QByteArray(contents).toUpper());
        QCOMPARE(computed, (QByteArrayList{"ab", "cd", "too long", "too long"}));
    }

    void failure_is_not_remembered()
    {
        RecentResults<QByteArray, std::expected<int, int>> results(4);
        int count = 0;
        const auto failOnce = [&count](const QByteArray & /*contents*/) {
            return ++count == 1 ? std::unexpected(count) : std::expected<int, int>(count);
        };
        QVERIFY(!results.resultFor("ab", failOnce));
        QCOMPARE(results.resultFor("ab", failOnce).value(), 2);
        QCOMPARE(results.resultFor("ab", failOnce).value(), 2);
    }
};

const test::Registration<TestRecentResults> registration;

} // namespace das::tst_recentresults

#include "tst_recentresults.moc"
