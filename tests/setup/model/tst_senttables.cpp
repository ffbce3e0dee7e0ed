#include "setup/input/hostrows.h"
#include "setup/input/noderows.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_senttables {

namespace {

/// Returns the nodes in `text` as "name=address:role+role", or the error.
QString nodesIn(const QString &text)
{
    const Result<NodeRows> table = readTable(text).and_then(readNodeRows);
    if (!table)
        return table.error().message;
    QStringList nodes;
    for (const auto &[name, address, roles] : table->nodes)
        nodes.append(name + u'=' + address +
                     (roles ? u':' + roleNames(roles).join(u'+') : QString()));
    return nodes.join(u' ');
}

/// Returns the hosts in `text` as "name=address", or the error.
QString hostsIn(const QString &text)
{
    const Result<HostRows> table = readTable(text).and_then(readHostRows);
    if (!table)
        return table.error().message;
    QStringList hosts;
    for (const auto &[name, address] : table->hosts)
        hosts.append(name + u'=' + address);
    return hosts.join(u' ');
}

/// Writes `rows`, whose first is the heading, in a random one of the forms of a spreadsheet.
QString inRandomForm(QList<QStringList> rows, QRandomGenerator &random)
{
    const QChar delimiter = QStringView(u"\t;,|")[random.bounded(4)];
    const bool quotesAll = random.bounded(2) == 0;
    const QString lineEnd = QStringList{u"\n"_s, u"\r\n"_s, u"\r"_s}.at(random.bounded(3));
    QList<int> order{0, 1, 2, 3};
    std::ranges::shuffle(order, random);
    if (random.bounded(2) == 0)
        rows.removeFirst();
    if (random.bounded(2) == 0)
        rows.insert(random.bounded(rows.size()), QStringList(4));
    QString text = random.bounded(2) == 0 ? u"\ufeff"_s : QString();
    if (random.bounded(2) == 0)
        text += u"Servers of the orders cluster"_s + lineEnd + lineEnd;
    for (const QStringList &row : std::as_const(rows)) {
        QStringList cells;
        for (const int column : std::as_const(order)) {
            const QString cell = row[column] + (random.bounded(4) == 0 ? u"\u00a0"_s : QString());
            cells.append(quotesAll || cell.contains(delimiter) ? u'"' + cell + u'"' : cell);
        }
        text += cells.join(delimiter) + lineEnd;
    }
    return text;
}

} // namespace

/// Tests the readers of pasted tables.
class TestSentTables : public QObject {
    Q_OBJECT

private slots:
    void nodes_are_read_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("nodes");
        const QString two = u"das1=10.0.0.1 das2=10.0.0.2"_s;
        QTest::newRow("two columns") << u"das1\t10.0.0.1\r\ndas2\t10.0.0.2\r\n"_s << two;
        QTest::newRow("hosts file")
            << u"# DAS, new\n127.0.0.1 localhost\n::1 ip6-localhost\n10.0.0.1\t\tdas1 web # first\n10.0.0.2 das2\n"_s
            << two;
        QTest::newRow("aligned with spaces")
            << u"NAME  IP\ndas1  10.0.0.1\ndas2  10.0.0.2"_s << two;
        QTest::newRow("wiki")
            << u"| Host | IP |\n|---|---|\n| das1 | 10.0.0.1 |\n| das2 | 10.0.0.2 |"_s << two;
        QTest::newRow("numbers, a gateway and a sum")
            << u"sep=;\n#;Site;Server;Gateway;IP address\n1;Rome;das1;10.0.0.254;10.0.0.1\n2;Oslo;das2;10.0.0.254;10.0.0.2\n;;Total;;2\n;;;;\n"_s
            << two;
        QTest::newRow("empty address") << u"das1\t\ndas2\t10.0.0.2"_s << u"das1= das2=10.0.0.2"_s;
        QTest::newRow("empty name") << u"10.0.0.1\t\treceiver\n10.0.0.2\tdas2\tindexer"_s
                                    << u"=10.0.0.1:receiver das2=10.0.0.2:indexer"_s;
        QTest::newRow("mistyped address")
            << u"das1,10.0.0.300\ndas2,10.0.2"_s << u"das1=10.0.0.300 das2=10.0.2"_s;
        QTest::newRow("names of roles as names") << u"receiver1,10.0.0.1\ndashboard,10.0.0.2"_s
                                                 << u"receiver1=10.0.0.1 dashboard=10.0.0.2"_s;
        QTest::newRow("roles after spaces")
            << u"das1 10.0.0.1 Receiver,Analyser\ndas2 10.0.0.2 all"_s
            << u"das1=10.0.0.1:receiver+analyzer das2=10.0.0.2:receiver+indexer+analyzer+dashboard"_s;
        QTest::newRow("marks")
            << u"Node\tAddress\tReceiver\tIndexer\na\t10.0.0.1\tyes\tno\nb\t10.0.0.2\t\tx"_s
            << u"a=10.0.0.1:receiver b=10.0.0.2:indexer"_s;
        QTest::newRow("unknown roles")
            << u"Role,Host,IP\nIndexer,a,10.0.0.1\nUI,b,10.0.0.2\nMySQL,c,10.0.0.3"_s
            << u"a=10.0.0.1:indexer b=10.0.0.2 c=10.0.0.3"_s;
        QTest::newRow("spaces and netmasks")
            << u"Receiver 1\t10.0.0.1/24\nReceiver 2\t10.0.0.2/24\nDashboard\t10.0.0.3/24"_s
            << u"Receiver1=10.0.0.1 Receiver2=10.0.0.2 Dashboard=10.0.0.3"_s;
        QTest::newRow("names as addresses")
            << u"Name;Address\na;a.example.com"_s << u"a=a.example.com"_s;
    }

    void nodes_are_read()
    {
        QFETCH(const QString, text);
        QTEST(nodesIn(text), "nodes");
    }

    void hosts_are_read_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("hosts");
        const QString two = u"a=10.0.0.1 b=10.0.0.2"_s;
        QTest::newRow("hosts file")
            << u"# Hadoop\n127.0.1.1 pc\n10.0.0.1\ta a.example.com # first\n\n"_s
            << u"a=10.0.0.1 a.example.com=10.0.0.1"_s;
        QTest::newRow("third column")
            << u"Host\tIP\tRole\r\na\t10.0.0.1\tmaster\r\nb\t10.0.0.2\tregionserver\r\n"_s << two;
        QTest::newRow("third column without a heading")
            << u"10.0.0.1\ta\tmaster\n10.0.0.2\tb\tregionserver"_s << two;
        QTest::newRow("short name in a third column")
            << u"10.0.0.1\ta.example.com\ta"_s << u"a.example.com=10.0.0.1 a=10.0.0.1"_s;
        QTest::newRow("no-break space") << u"10.0.0.1\u00a0a\n10.0.0.2 b\n"_s << two;
        QTest::newRow("quoted CSV") << u"\"a\",\"10.0.0.1\"\r\n\"b\",\"10.0.0.2\"\r\n"_s << two;
        QTest::newRow("one line, addresses first") << u"10.0.0.1 a 10.0.0.2 b"_s << two;
        QTest::newRow("one line, names first") << u"a 10.0.0.1, b 10.0.0.2"_s << two;
    }

    void hosts_are_read()
    {
        QFETCH(const QString, text);
        QTEST(hostsIn(text), "hosts");
    }

    void only_column_keeps_its_empty_cells()
    {
        const auto cellsIn = [](const QString &text) {
            return cellsOfOnlyColumn(readTable(text).value_or(Table()))
                .value_or(QStringList())
                .join(u'|');
        };
        QCOMPARE(cellsIn(u"10.0.0.1\r\n\r\n10.0.0.3\r\n"_s), u"10.0.0.1||10.0.0.3"_s);
        QCOMPARE(cellsIn(u"\n10.0.0.2"_s), u"|10.0.0.2"_s);
        QCOMPARE(cellsIn(u"Orders\n\nIP address\n\n10.0.0.2"_s), u"|10.0.0.2"_s);
        QCOMPARE(cellsIn(u"Our servers\n\ndas1\nip-10-0-0-2"_s), u"das1|ip-10-0-0-2"_s);
        QCOMPARE(cellsIn(u"das1\t10.0.0.1"_s), QString());
    }

    void what_is_not_taken_is_named()
    {
        const Result<NodeRows> table =
            readTable(u"Name,IP,Rack\ndas1,10.0.0.1,7\nAsk for more,,"_s).and_then(readNodeRows);
        QVERIFY_OK(table);
        QCOMPARE(table->notes.size(), 2);
        QVERIFY(table->notes[0].startsWith(u'1') && table->notes[1].contains("Rack"_L1));
    }

    void ambiguous_or_huge_table_is_refused()
    {
        const QString twoAddresses = u"Name,Private IP,Public IP\na,10.0.0.1,192.0.2.1"_s;
        QVERIFY(nodesIn(twoAddresses).contains("several columns of addresses"_L1));
        QVERIFY(hostsIn(twoAddresses).contains("several columns of addresses"_L1));
        QVERIFY(hostsIn(u"just words"_s).contains("no row"_L1));
        QVERIFY(nodesIn(u"a,10.0.0.1\n"_s.repeated(kMaxTableRows + 1)).contains("rows"_L1));
        QVERIFY(nodesIn(QString(kMaxTableCharacters + 1, u'a')).contains("characters"_L1));
    }

    void every_form_of_a_table_gives_its_rows()
    {
        QRandomGenerator random(3);
        for (int i = 0; i < 500; ++i) {
            QList<QStringList> rows{{u"Host name"_s, u"IP"_s, u"Roles"_s, u"Remark"_s}};
            QStringList nodes;
            QStringList hosts;
            for (int number = random.bounded(2, 9); number > 0; --number) {
                const QString name = u"das%1"_s.arg(number);
                const QString address = number > 1 && random.bounded(6) == 0
                                            ? QString()
                                            : u"10.0.%1.%2"_s.arg(i % 256).arg(number);
                const QStringList roles = roleNames(Roles::fromInt(random.bounded(1U, 16U)));
                rows.append({name, address, roles.join(u", "_s), u"rack 7; top, left"_s});
                nodes.append(name + u'=' + address + u':' + roles.join(u'+'));
                if (!address.isEmpty())
                    hosts.append(name + u'=' + address);
            }
            const QString text = inRandomForm(rows, random);
            QVERIFY2(nodesIn(text) == nodes.join(u' '), qPrintable(text + nodesIn(text)));
            QVERIFY2(hostsIn(text) == hosts.join(u' '), qPrintable(text + hostsIn(text)));
        }
    }
};

const test::Registration<TestSentTables> registration;

} // namespace das::tst_senttables

#include "tst_senttables.moc"
