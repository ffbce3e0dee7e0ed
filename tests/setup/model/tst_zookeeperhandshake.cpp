#include "setup/services/hadoop/zookeeperhandshake.h"

#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_zookeeperhandshake {

namespace {

/// Returns a connect response with the session ID 0x1234 and a timeout of 4 s.
QByteArray connectResponse(const char *readOnlyFlagHex = "00")
{
    return QByteArray::fromHex("00000000"
                               "00000fa0"
                               "0000000000001234"
                               "00000010"
                               "000102030405060708090a0b0c0d0e0f" +
                               QByteArray(readOnlyFlagHex));
}

} // namespace

class TestZooKeeperHandshake : public QObject {
    Q_OBJECT

private slots:
    void connect_request_has_the_zookeeper_wire_format()
    {
        QCOMPARE(zooKeeperConnectRequest(4000).toHex(),
                 QByteArray("0000002d"
                            "00000000"
                            "0000000000000000"
                            "00000fa0"
                            "0000000000000000"
                            "00000010"
                            "00000000000000000000000000000000"
                            "00"));
    }

    void response_size_is_read_and_other_protocols_are_rejected_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("expected");
        QTest::newRow("since 3.4") << QByteArray("\0\0\0\x25", 4) << 37;
        QTest::newRow("before 3.4") << QByteArray("\0\0\0\x24", 4) << 36;
        QTest::newRow("http") << "HTTP"_ba << 0;
        QTest::newRow("huge") << QByteArray("\x7f\xff\xff\xff", 4) << 0;
        QTest::newRow("negative") << QByteArray("\xff\xff\xff\xdb", 4) << 0;
        QTest::newRow("truncated") << QByteArray("\0\0\0", 3) << 0;
        QTest::newRow("empty") << QByteArray() << 0;
    }
    void response_size_is_read_and_other_protocols_are_rejected()
    {
        QFETCH(const QByteArray, bytes);
        QTEST(int(zooKeeperResponseSize(bytes).value_or(0)), "expected");
    }

    void session_id_is_parsed_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<bool>("isRead");
        QTest::newRow("since 3.4") << connectResponse() << true;
        QTest::newRow("before 3.4") << connectResponse("") << true;
        QTest::newRow("read-only") << connectResponse("01") << true;
        QTest::newRow("too long") << connectResponse("0000") << false;
        QTest::newRow("truncated") << connectResponse().first(20) << false;
        QTest::newRow("empty") << QByteArray() << false;
        QTest::newRow("other version") << connectResponse().replace(0, 1, "\x01") << false;
        QTest::newRow("password of another size")
            << connectResponse().replace(19, 1, "\x7f") << false;
    }
    void session_id_is_parsed()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const bool, isRead);
        QCOMPARE(zooKeeperSessionId(bytes), isRead ? 0x1234 : 0);
    }

    void server_status_is_parsed_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("expected");
        QTest::newRow("leader") << "Zookeeper version: 3.4.13-2d71af4, built on 06/29/2018\n"
                                   "Latency min/avg/max: 0/0/1\nMode: leader\nNode count: 5\n"_ba
                                << u"3.4.13 leader"_s;
        QTest::newRow("no version") << "Mode: standalone\n"_ba << u" standalone"_s;
        QTest::newRow("no quorum")
            << "This ZooKeeper instance is not currently serving requests\n"_ba << u"not serving"_s;
        QTest::newRow("read-only") << "Mode: read-only\n"_ba << u"not serving"_s;
        QTest::newRow("not allowed")
            << "srvr is not executed because it is not in the whitelist.\n"_ba << u"error"_s;
        QTest::newRow("http") << "HTTP/1.1 400 Bad Request\r\n"_ba << u"error"_s;
        QTest::newRow("a megabyte") << QByteArray(1'000'000, 'M') << u"error"_s;
        QTest::newRow("empty") << QByteArray() << u"error"_s;
    }
    void server_status_is_parsed()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, expected);
        const Result<ZooKeeperStatus> status = parseZooKeeperStatus(bytes);
        if (!status)
            QCOMPARE(u"error"_s, expected);
        else if (!status->isServingRequests)
            QCOMPARE(u"not serving"_s, expected);
        else
            QCOMPARE(status->version + u' ' + status->mode, expected);
    }
};

const test::Registration<TestZooKeeperHandshake> registration;

} // namespace das::tst_zookeeperhandshake

#include "tst_zookeeperhandshake.moc"
