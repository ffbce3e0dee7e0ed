#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/bigendian.h"
#include "setup/output/bundle.h"
#include "setup/output/firewall.h"
#include "setup/services/probecatalog.h"
#include "support/faultserver.h"
#include "support/proberun.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QFile>
#include <QNetworkDatagram>
#include <QRegularExpression>
#include <QTest>
#include <QUdpSocket>
#include <QtEndian>

#include <future>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_vendordrivers {

namespace {

template <typename Number>
QByteArray littleEndianBytes(Number number)
{
    QByteArray bytes(sizeof number, '\0');
    qToLittleEndian(number, bytes.data());
    return bytes;
}

// The messages of SQL Server follow Microsoft's specification MS-TDS.

QByteArray tdsReply(const QByteArray &body)
{
    return QByteArray::fromHex("0401") + bigEndianBytes(quint16(8 + body.size())) +
           QByteArray::fromHex("00000100") + body;
}

QByteArray tdsToken(char type, const QByteArray &body)
{
    return type + littleEndianBytes(quint16(body.size())) + body;
}

/// The reply to PRELOGIN: version 15, without encryption.
const QByteArray kPreLoginReply =
    tdsReply(QByteArray::fromHex("00000b0006 0100110001 ff 0f0007d00000 02"));
const QByteArray kDoneToken = QByteArray::fromHex("fd 0000 0000 0000000000000000");

QByteArrayList sqlServerThatRefuses(qint32 errorNumber)
{
    const QByteArray error =
        littleEndianBytes(errorNumber) + QByteArray::fromHex("01 0e 0200 4e006f00 00 00 01000000");
    return {kPreLoginReply, tdsReply(tdsToken('\xaa', error) +
                                     QByteArray::fromHex("fd 0200 0000 0000000000000000"))};
}

/// Accepts the sign-in, and then some statements.
QByteArrayList sqlServerThatAccepts()
{
    const QByteArray collation = tdsToken('\xe3', QByteArray::fromHex("07 05 0904d00034 00"));
    const QByteArray loginAck = tdsToken('\xad', QByteArray::fromHex("01 74000004 00 0f0007d0"));
    return QByteArrayList{kPreLoginReply, tdsReply(collation + loginAck + kDoneToken)} +
           QByteArrayList(20, tdsReply(kDoneToken));
}

/// The packet with which Oracle's listener refuses a connection.
QByteArrayList listenerThatRefuses(int errorNumber)
{
    const QByteArray text =
        u"(DESCRIPTION=(TMP=)(VSNNUM=0)(ERR=%1)(ERROR_STACK=(ERROR=(CODE=%1)(EMFI=4))))"_s
            .arg(errorNumber)
            .toLatin1();
    return {bigEndianBytes(quint16(12 + text.size())) +
            QByteArray::fromHex("0000 04 00 0000 22 00") + bigEndianBytes(quint16(text.size())) +
            text};
}

ClusterPlan planFor(const QString &scheme, int port)
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    DatabaseConnection &connection = plan.connection();
    changeDatabaseType(connection, *databaseTypeOfUrl(scheme));
    connection.host = u"127.0.0.1"_s;
    connection.port = port;
    connection.service = u"orders"_s;
    connection.driverJar =
        qEnvironmentVariable("DAS_SETUP_DRIVERS") + u'/' + connection.type->recommendedDriver.name;
    return plan;
}

QList<ProbeReport> testDatabases(const ClusterPlan &plan)
{
    const ProbeInput input{.plan = plan,
                           .profile = profileById(plan.product),
                           .secrets = {{kDatabasePasswordName, u"Zr8cNv61"_s}}};
    return test::runProbeTask(probeTasks(input, ServiceId::Databases).first(), 120s);
}

} // namespace

/// Runs the real drivers of Oracle and SQL Server against stand-ins, which answer only the sign-in.
class TestVendorDrivers : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("java");
        if (!QFile::exists(planFor(u"jdbc:oracle:"_s, 0).connection().driverJar))
            DAS_SKIP_MISSING_DEPENDENCY(
                "DAS_SETUP_DRIVERS does not name the folder of the drivers");
    }

    void each_refusal_has_its_own_message_data()
    {
        QTest::addColumn<QString>("scheme");
        QTest::addColumn<QByteArrayList>("replies");
        QTest::addColumn<QString>("expected");
        const QString sqlServer = u"jdbc:sqlserver:"_s;
        QTest::newRow("missing database") << sqlServer << sqlServerThatRefuses(4060)
                                          << u"warned databases databases .* are missing"_s;
        QTest::newRow("wrong password") << sqlServer << sqlServerThatRefuses(18456)
                                        << u"failed databases sign-in .*Check the user"_s;
        QTest::newRow("expired password") << sqlServer << sqlServerThatRefuses(18487)
                                          << u"failed databases sign-in .*has expired"_s;
        QTest::newRow("wrong service") << u"jdbc:oracle:"_s << listenerThatRefuses(12514)
                                       << u"failed .*Check the service name"_s;
        QTest::newRow("wrong SID") << u"jdbc:oracle:"_s << listenerThatRefuses(12505)
                                   << u"failed .*Check the service name"_s;
    }
    void each_refusal_has_its_own_message()
    {
        QFETCH(const QString, scheme);
        QFETCH(const QByteArrayList, replies);
        QFETCH(const QString, expected);
        const test::FaultServer server(test::Fault::None, {}, 0, replies);
        const QString reports = test::formatReports(testDatabases(planFor(scheme, server.port())));
        QVERIFY2(reports.contains(QRegularExpression(expected)), qPrintable(reports));
    }

    void named_instance_passes_at_the_port_that_the_browser_names()
    {
        constexpr quint16 kBrowserPort = 1434;
        const test::FaultServer server(test::Fault::None, {}, 0, sqlServerThatAccepts());
        QUdpSocket browser;
        QVERIFY(browser.bind(QHostAddress::LocalHost, kBrowserPort));
        connect(&browser, &QUdpSocket::readyRead, &browser, [&] {
            const QByteArray text =
                u"ServerName;DB;InstanceName;ORDERS;IsClustered;No;Version;15.0;tcp;%1;;"_s
                    .arg(server.port())
                    .toLatin1();
            browser.writeDatagram(browser.receiveDatagram().makeReply(tdsToken('\x05', text)));
        });
        ClusterPlan plan = planFor(u"jdbc:sqlserver:"_s, test::findFreePort());
        plan.connection().instance = u"ORDERS"_s;
        std::future<QList<ProbeReport>> running =
            std::async(std::launch::async, testDatabases, plan);
        QTRY_VERIFY_WITH_TIMEOUT(running.wait_for(0s) == std::future_status::ready, 300'000);
        const QList<ProbeReport> reports = running.get();
        for (const QString &check : {u"server"_s, u"sign-in"_s, u"driver"_s})
            QVERIFY2(test::reportForCheck(reports, check).status == State::Passed,
                     qPrintable(test::formatReports(reports)));
        const QByteArray rules = portsCsv(*profileById(plan.product), plan);
        QVERIFY(rules.contains(R"("1434","SQL Server Browser, over UDP")") &&
                rules.contains("instance ORDERS: NOT KNOWN"));
    }
};

const test::Registration<TestVendorDrivers> registration;

} // namespace das::tst_vendordrivers

#include "tst_vendordrivers.moc"
