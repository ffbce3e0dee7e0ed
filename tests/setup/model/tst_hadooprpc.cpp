#include "setup/services/hadoop/hadooprpc.h"
#include "support/hbasedata.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_hadooprpc {

using namespace test;

namespace {

/// Returns a Hadoop RPC response header with its length prefix.
QByteArray responseHeader(quint64 callId, quint64 status, const QByteArray &extraFields = {})
{
    const QByteArray fields =
        protobufVarintField(1, callId) + protobufVarintField(2, status) + extraFields;
    return encodeVarint(quint64(fields.size())) + fields;
}

} // namespace

class TestHadoopRpc : public QObject {
    Q_OBJECT

private slots:
    void greeting_has_the_hadoop_wire_format()
    {
        const QByteArray greeting = encodeHadoopHandshake(u"das"_s, "a.Protocol");
        QVERIFY(greeting.startsWith(QByteArray("hrpc\x09\0\0", 7)));
        // Byte 10 is the lowest byte of the frame size, which counts all bytes after it.
        QCOMPARE(qsizetype(greeting.at(10)), greeting.size() - 11);
        // The header has the RPC kind, the "final packet" operation, the call ID -3 and a 16-byte
        // client ID.
        QCOMPARE(greeting.mid(12, 6).toHex(), "080210001805");
        QCOMPARE(greeting.mid(18, 2).toHex(), "2210");
        QVERIFY(greeting.endsWith(protobufBytesField(2, protobufBytesField(1, "das")) +
                                  protobufBytesField(3, "a.Protocol")));
    }

    void call_contains_method_and_protocol()
    {
        const QByteArray call = encodeHadoopCall(7, {"a.Protocol", "getX"}, "\x08\x03");
        const QByteArray methodHeader = protobufBytesField(1, "getX") +
                                        protobufBytesField(2, "a.Protocol") +
                                        protobufVarintField(3, 1);
        QCOMPARE(qsizetype(call.at(3)), call.size() - 4);
        QVERIFY(call.contains("\x18\x0e")); // The call ID 7 in zigzag encoding.
        QVERIFY(call.endsWith(char(methodHeader.size()) + methodHeader + "\x02\x08\x03"));
    }

    void frame_size_is_read_and_other_protocols_are_rejected_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("expected");
        QTest::newRow("frame") << QByteArray("\0\0\0\x25", 4) << 37;
        QTest::newRow("a megabyte") << QByteArray("\0\x10\0\0", 4) << 1024 * 1024;
        QTest::newRow("more than a megabyte") << QByteArray("\0\x10\0\x01", 4) << 0;
        QTest::newRow("size zero") << QByteArray("\0\0\0\0", 4) << 0;
        QTest::newRow("negative") << QByteArray("\xff\xff\xff\xff", 4) << 0;
        QTest::newRow("http") << "HTTP"_ba << 0;
        QTest::newRow("tls") << QByteArray("\x15\x03\x01\0", 4) << 0;
        QTest::newRow("truncated size") << QByteArray("\0\0\0", 3) << 0;
    }
    void frame_size_is_read_and_other_protocols_are_rejected()
    {
        QFETCH(const QByteArray, bytes);
        QTEST(int(hadoopFrameSize(bytes).value_or(0)), "expected");
    }

    void replies_are_parsed_data()
    {
        QTest::addColumn<QByteArray>("frame");
        QTest::addColumn<QString>("expected");
        const QByteArray body("\x03\x08\x96\x01", 4);
        QTest::newRow("success") << responseHeader(7, 0) + body << u"7 success 089601"_s;
        QTest::newRow("empty body")
            << responseHeader(7, 0) + QByteArray(1, '\0') << u"7 success "_s;
        QTest::newRow("unknown fields")
            << responseHeader(7, 0, protobufVarintField(200, 5)) + body << u"7 success 089601"_s;
        QTest::newRow("failed") << responseHeader(7, 1,
                                                  protobufBytesField(4, "a.StandbyException") +
                                                      protobufBytesField(5, "no"))
                                << u"7 error a.StandbyException no"_s;
        QTest::newRow("fatal") << responseHeader(0xffffffff, 2, protobufBytesField(4, "a.B"))
                               << u"-1 fatal a.B "_s;
        QTest::newRow("no status") << encodeVarint(2) + protobufVarintField(1, 7) << u"refused"_s;
        QTest::newRow("status unknown") << responseHeader(7, 3) << u"refused"_s;
        QTest::newRow("negative status") << responseHeader(7, quint64(-1)) << u"refused"_s;
        QTest::newRow("no body") << responseHeader(7, 0) << u"refused"_s;
        QTest::newRow("truncated body") << responseHeader(7, 0) + body.first(2) << u"refused"_s;
        QTest::newRow("extra byte after the body")
            << responseHeader(7, 0) + body + "x" << u"refused"_s;
        QTest::newRow("header length exceeds the frame") << "\x7f\x08\x07"_ba << u"refused"_s;
        QTest::newRow("header of negative length")
            << QByteArray(9, '\xff') + "\x01\x08\x07" << u"refused"_s;
        QTest::newRow("unterminated length varint") << QByteArray(20, '\xff') << u"refused"_s;
        QTest::newRow("truncated error message")
            << responseHeader(7, 1, QByteArray("\x2a\x7f", 2)) << u"refused"_s;
        QTest::newRow("empty") << QByteArray() << u"refused"_s;
        QTest::newRow("two megabytes")
            << responseHeader(7, 1, protobufBytesField(5, QByteArray(2'000'000, 'x')))
            << u"refused"_s;
    }
    void replies_are_parsed()
    {
        QFETCH(const QByteArray, frame);
        const Result<HadoopReply> reply = parseHadoopReply(frame);
        QString replyDescription = u"refused"_s;
        if (reply) {
            const QString id = QString::number(reply->callId);
            const QString failure = reply->exceptionClass + u' ' + reply->message;
            replyDescription = reply->status == HadoopStatus::Success
                                   ? id + u" success "_s + QString::fromLatin1(reply->body.toHex())
                               : reply->status == HadoopStatus::Error ? id + u" error "_s + failure
                                                                      : id + u" fatal "_s + failure;
        }
        QTEST(replyDescription, "expected");
    }

    void versions_of_old_servers_are_parsed_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("expected");
        QTest::newRow("hadoop 1")
            << "...Server IPC version 4 cannot communicate with client version 9"_ba << 4;
        QTest::newRow("message without a version") << "Server IPC version"_ba << 0;
        QTest::newRow("version number out of range")
            << "Server IPC version 99999999999 cannot communicate with client version 9"_ba << 0;
        QTest::newRow("empty") << QByteArray() << 0;
    }
    void versions_of_old_servers_are_parsed()
    {
        QFETCH(const QByteArray, bytes);
        QTEST(parseOldHadoopIpcVersion(bytes), "expected");
    }
};

const test::Registration<TestHadoopRpc> registration;

} // namespace das::tst_hadooprpc

#include "tst_hadooprpc.moc"
