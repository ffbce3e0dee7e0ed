#include "support/fakenamenode.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_fakenamenode {

using test::FakeNameNode;
using ServerMode = test::FakeNameNode::ServerMode;

namespace {

/// Runs Debian's hdfs client against the NameNode on `port`, and returns the client's output.
QString runHdfsClient(int port, const QStringList &arguments)
{
    qputenv("HADOOP_NAMENODE", "127.0.0.1:" + QByteArray::number(port));
    qputenv("HADOOP_USER_NAME", "das-tester");
    return QString::fromUtf8(test::runProgram(u"hdfs"_s, arguments)).simplified();
}

} // namespace

/// Checks with a real HDFS client that the simulated NameNode of tst_hdfsprobe behaves like a real
/// one.
class TestFakeNameNode : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { DAS_NEEDS_PROGRAM("hdfs"); }

    void real_client_accepts_the_fake_namenode_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QString>("expected");
        QTest::newRow("df") << QStringList{u"df"_s} << u"1000 300 700 30%"_s;
        QTest::newRow("ls") << QStringList{u"ls"_s, u"/"_s} << u"index readme.txt"_s;
        QTest::newRow("ls -l") << QStringList{u"ls"_s, u"-l"_s, u"/readme.txt"_s}
                               << u"-rwxr-x--- das analytics 42 Dec 13 2015 /readme.txt"_s;
    }
    void real_client_accepts_the_fake_namenode()
    {
        QFETCH(const QStringList, arguments);
        QFETCH(const QString, expected);
        const FakeNameNode server({});
        const QString output = runHdfsClient(server.port(), arguments);
        QVERIFY2(output.endsWith(expected), qPrintable(output));
        QCOMPARE(server.user(), "das-tester");
    }

    void real_client_is_refused_by_an_unavailable_fake_namenode_data()
    {
        QTest::addColumn<ServerMode>("state");
        QTest::newRow("standby") << ServerMode::Standby;
        QTest::newRow("Kerberos only") << ServerMode::KerberosOnly;
        QTest::newRow("old version") << ServerMode::HadoopVersion1;
    }
    void real_client_is_refused_by_an_unavailable_fake_namenode()
    {
        QFETCH(const ServerMode, state);
        const FakeNameNode server({.state = state});
        QCOMPARE(runHdfsClient(server.port(), {u"df"_s}), QString());
    }
};

const test::Registration<TestFakeNameNode> registration;

} // namespace das::tst_fakenamenode

#include "tst_fakenamenode.moc"
