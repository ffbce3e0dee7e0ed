#include "setup/services/hadoop/hbaseznodes.h"
#include "support/hbasedata.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_hbaseznodes {

using namespace test;

class TestHBaseZnodes : public QObject {
    Q_OBJECT

private slots:
    void server_names_are_parsed_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("host");
        QTest::addColumn<int>("port");
        QTest::newRow("name") << u"hbase2.example.com,16020,1450000000000"_s
                              << u"hbase2.example.com"_s << 16020;
        QTest::newRow("address") << u"10.0.0.7,60020,1"_s << u"10.0.0.7"_s << 60020;
        QTest::newRow("no start code") << u"host,16020"_s << QString() << 0;
        QTest::newRow("port too large") << u"host,70000,1"_s << QString() << 0;
        QTest::newRow("negative port") << u"host,-1,1"_s << QString() << 0;
        QTest::newRow("invalid host name") << u"ho st,16020,1"_s << QString() << 0;
        QTest::newRow("no host") << u",16020,1"_s << QString() << 0;
        QTest::newRow("empty") << QString() << QString() << 0;
    }
    void server_names_are_parsed()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, host);
        const std::optional<HBaseServer> server = parseHBaseServerName(name);
        QCOMPARE(server.has_value(), !host.isEmpty());
        QCOMPARE(server.value_or(HBaseServer()).host, host);
        QTEST(server.value_or(HBaseServer()).port, "port");
    }

    void master_znode_is_parsed_data()
    {
        QTest::addColumn<QByteArray>("data");
        QTest::addColumn<QString>("host");
        QTest::addColumn<bool>("isText");
        const QByteArray validZnode = masterZnodeData("hbase-master", 16000);
        QTest::newRow("protobuf") << validZnode << u"hbase-master"_s << false;
        QTest::newRow("without the process ID header")
            << validZnode.mid(validZnode.indexOf("PBUF")) << u"hbase-master"_s << false;
        QTest::newRow("text format of HBase 0.94")
            << znodeData(QByteArray("\0\0", 2) + "hbase94,60000,1450") << u"hbase94"_s << true;
        QTest::newRow("empty") << QByteArray() << QString() << false;
        QTest::newRow("truncated")
            << validZnode.first(validZnode.size() - 20) << QString() << false;
        QTest::newRow("only the PBUF prefix") << "PBUF"_ba << QString() << false;
        QTest::newRow("port too large")
            << masterZnodeData("hbase-master", 70000) << QString() << false;
        QTest::newRow("invalid host name") << masterZnodeData("a b", 16000) << QString() << false;
        QTest::newRow("process ID length exceeds the data")
            << QByteArray("\xff\0\0\x7f\xff", 5) + validZnode << QString() << false;
        QTest::newRow("negative process ID length")
            << QByteArray("\xff\xff\xff\xff\xff", 5) + validZnode << QString() << false;
        QTest::newRow("field length exceeds the data")
            << "PBUF\x0a\xff\xff\xff\xff\x0f"_ba << QString() << false;
        QTest::newRow("unterminated varint")
            << "PBUF\x0a" + QByteArray(20, '\xff') << QString() << false;
        QTest::newRow("two megabytes")
            << "PBUF" + protobufBytesField(9, QByteArray(2'000'000, 'x')) << QString() << false;
    }
    void master_znode_is_parsed()
    {
        QFETCH(const QByteArray, data);
        QFETCH(const QString, host);
        const Result<HBaseServer> master = parseHBaseServerZnode(data);
        QCOMPARE(master.has_value(), !host.isEmpty());
        if (!master)
            return;
        QCOMPARE(master->host, host);
        QCOMPARE(master->port, master->hasLegacyZnodeFormat ? 60000 : 16000);
        QTEST(master->hasLegacyZnodeFormat, "isText");
    }

    void truncated_master_znode_is_rejected_or_parsed_correctly()
    {
        const QByteArray validZnode = masterZnodeData("hbase-master", 16000);
        for (qsizetype size = 0; size < validZnode.size(); ++size) {
            const Result<HBaseServer> master = parseHBaseServerZnode(validZnode.first(size));
            if (master)
                QCOMPARE(master->host, u"hbase-master"_s);
        }
    }

    void version_is_parsed_data()
    {
        QTest::addColumn<QByteArray>("data");
        QTest::addColumn<QString>("version");
        QTest::newRow("given") << regionServerZnodeData("1.1.2") << u"1.1.2"_s;
        QTest::newRow("not given") << regionServerZnodeData({}) << QString();
        QTest::newRow("empty") << QByteArray() << QString();
        QTest::newRow("other bytes") << "PBUF\xff\xff\xff"_ba << QString();
    }
    void version_is_parsed()
    {
        QFETCH(const QByteArray, data);
        QTEST(parseHBaseVersion(data), "version");
    }
};

const test::Registration<TestHBaseZnodes> registration;

} // namespace das::tst_hbaseznodes

#include "tst_hbaseznodes.moc"
