#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/sha256.h"
#include "cli/frame/cli.h"
#include "setup/drawing/networkcards.h"
#include "setup/drawing/networklayout.h"
#include "setup/output/firewall.h"
#include "setup/rules/validate.h"
#include "setup/services/probestate.h"
#include "setup/topology/hostfailures.h"
#include "setup/topology/protection.h"
#include "support/clirun.h"
#include "support/drawnplans.h"
#include "support/planmistakes.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_network {

using test::PlanMutation;
using test::planWithoutIssues;

namespace {

const ProductProfile &profileOf(const ClusterPlan &plan)
{
    return *profileById(plan.product);
}

void moveToHostOf(ClusterPlan &plan, qsizetype node, qsizetype other)
{
    plan.nodes[node].ip = plan.nodes[other].ip;
    plan.nodes[node].port = 4001;
    plan.nodes[node].portOffset = 10;
}

Encryption encryptionOfDatabase(const ClusterPlan &plan, const TopologyState &state = {})
{
    const QList<Connection> connections = testedConnections(profileOf(plan), plan, state);
    return std::ranges::find_if(connections,
                                [](const Connection &each) { return each.server.has_value(); })
        ->encryption;
}

QList<Outage> outagesOf(const ClusterPlan &plan, const QString &address)
{
    const QList<PlanHost> hosts = hostsOfPlan(plan, externalServers(profileOf(plan), plan));
    return outagesWithout(*std::ranges::find(hosts, address, &PlanHost::identity), hosts,
                          profileOf(plan), plan);
}

qsizetype markedCardCount(DiagramLayout layout, const ClusterPlan &plan)
{
    const TopologyState state = topologyState(plan, validate(plan, &profileOf(plan)));
    return std::ranges::count(layout(plan, &profileOf(plan), state, {}).boxes,
                              ColourRole::WarningTint, &DiagramBox::fill);
}

/// A folder with the sample plan and its pack, in which commands run.
struct SampleFolder {
    QTemporaryDir folder;
    QString plan = folder.filePath(u"sample.dasplan"_s);
    QString pack = folder.filePath(u"wso2das-3.0.0-sample.zip"_s);

    SampleFolder()
    {
        test::runCliCommand(
            {u"sample"_s, u"--product"_s, u"wso2das-3.0.0"_s, u"--out"_s, folder.path()});
    }
    QByteArray read(const QString &name) const
    {
        return readFile(folder.filePath(name)).value_or(QByteArray());
    }
    void edit(const PlanMutation &change) const
    {
        ClusterPlan edited = planFromJson(readFile(plan).value(), plan).value();
        change(edited);
        QVERIFY_OK(writeFile(plan, planToJson(edited), kPublicFileMode));
    }
    /// Returns the exported page, or else the command's errors.
    QByteArray review(const QStringList &options = {}) const
    {
        const test::CliRun run = test::runCliCommand(
            QStringList{u"diagram"_s, plan, u"--out"_s, folder.filePath(u"review.html"_s)} +
            options);
        return run.exitCode == ExitDone ? read(u"review.html"_s) : run.err;
    }
    test::CliRun bundle() const
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        const auto unset = qScopeGuard([] {
            qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
            qunsetenv("DAS_SETUP_SVN_PASSWORD");
        });
        return test::runCliCommand({u"bundle"_s, plan, u"--out"_s, folder.filePath(u"out"_s)});
    }
    QByteArray entryOfZip(const QString &node, const QString &entry) const
    {
        QProcess unzip;
        unzip.start(u"unzip"_s, {u"-p"_s, folder.filePath(u"out/%1.zip"_s.arg(node)), entry});
        return unzip.waitForFinished() ? unzip.readAllStandardOutput() : QByteArray();
    }
};

bool isWellFormed(const QByteArray &page)
{
    QXmlStreamReader xml(page);
    while (!xml.atEnd())
        xml.readNext();
    return !xml.hasError();
}

} // namespace

class TestNetwork : public QObject {
    Q_OBJECT

private slots:
    void database_is_encrypted_only_if_its_driver_must_encrypt_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("driver");
        QTest::addColumn<Encryption>("expected");
        using enum Encryption;
        const auto addRow = [](const char *type, const char *options, const char *driver,
                               Encryption expected) {
            QTest::addRow("%s %s %s", type, options, driver)
                << QString::fromLatin1(type) << QString::fromLatin1(options)
                << QString::fromLatin1(driver) << expected;
        };
        const char *const oldDriver = "mysql-connector-java-5.1.49.jar";
        const char *const newDriver = "mysql-connector-j-8.0.33.jar";
        addRow("mysql", "useSSL=false", "", NotEncrypted);
        addRow("mysql", "useSSL=false&sslMode=PREFERRED", newDriver, NotKnown);
        addRow("mysql", "useSSL=false&sslMode=PREFERRED", oldDriver, NotEncrypted);
        addRow("mysql", "sslMode=REQUIRED", newDriver, Encrypted);
        addRow("mysql", "sslMode=REQUIRED", oldDriver, NotKnown);
        addRow("mysql", "sslMode=REQUIRED", "", NotKnown);
        addRow("mysql", "useSSL=true&requireSSL=true", "", Encrypted);
        addRow("mysql", "sslmode=required", newDriver, NotKnown);
        addRow("postgresql", "sslMode=require", "", NotKnown);
        addRow("postgresql", "", "", NotKnown);
        addRow("postgresql", "sslmode=disable", "", NotEncrypted);
        addRow("postgresql", "sslmode=verify-full", "", Encrypted);
        addRow("sqlserver", "encrypt=true", "", Encrypted);
        addRow("sqlserver", "", "", NotKnown);
    }
    void database_is_encrypted_only_if_its_driver_must_encrypt()
    {
        QFETCH(const QString, type);
        QFETCH(const QString, options);
        QFETCH(const QString, driver);
        QFETCH(const Encryption, expected);
        ClusterPlan plan = planWithoutIssues();
        plan.connection().type = &*std::ranges::find(databaseTypes(), type, &DatabaseType::name);
        plan.connection().urlOptions = options;
        plan.connection().driverJar = driver;
        QCOMPARE(encryptionOfDatabase(plan), expected);
    }

    void own_url_of_a_database_counts_for_its_own_server()
    {
        ClusterPlan plan = planWithoutIssues();
        plan.connection().urlOptions = u"useSSL=true&requireSSL=true"_s;
        plan.nodes[1].databaseUrl = u"jdbc:mysql://staging:3306/own?useSSL=false"_s;
        const QList<ExternalServer> servers = externalServers(profileOf(plan), plan);
        QCOMPARE(servers[0].encryption, Encryption::Encrypted);
        QCOMPARE(servers[1].encryption, Encryption::NotEncrypted);
        QCOMPARE(servers[1].databases.value(0).name, u"own"_s);
        QCOMPARE(outagesOf(plan, u"staging"_s), QList{Outage::OtherDatabase});
        plan.databases.users.url = u"jdbc:mysql://192.0.2.53:3306/userdb?useSSL=false"_s;
        QCOMPARE(encryptionOfDatabase(plan), Encryption::NotEncrypted);
    }

    void only_their_users_connect_to_spark_and_the_load_balancer()
    {
        ClusterPlan plan = planWithoutIssues();
        plan.spark.master = u"spark://spark1:7077"_s;
        plan.cluster.loadBalancerHostName = u"portal"_s;
        const QByteArray rules = portsCsv(profileOf(plan), plan);
        for (const char *rule :
             {R"("analyzer nodes","spark1","7077")", R"("dashboard nodes","portal","443")",
              R"("users","portal","443")"})
            QVERIFY2(rules.contains(rule), rule);
        QCOMPARE(outagesOf(plan, u"spark1"_s), QList{Outage::Summaries});
    }

    void only_a_test_with_the_driver_proves_encryption()
    {
        ClusterPlan plan = planWithoutIssues();
        plan.connection().urlOptions.clear();
        const auto afterTest = [&plan](const ProbeFacts &facts) {
            ProbeReport report;
            report.service = ServiceId::Databases;
            report.where = u"connections/main/host"_s;
            report.facts = facts;
            return encryptionOfDatabase(plan, applyProbeReports({}, plan, {report}));
        };
        QCOMPARE(afterTest({.isEncrypted = true}), Encryption::NotKnown);
        QCOMPARE(afterTest({.isEncrypted = true, .wasDriverRun = true}), Encryption::Encrypted);
        QCOMPARE(afterTest({.isEncrypted = false}), Encryption::NotEncrypted);
    }

    void list_of_ports_ends_with_the_encryption()
    {
        const ClusterPlan plan = planWithoutIssues();
        const QByteArrayList lines = portsCsv(profileOf(plan), plan).trimmed().split('\n');
        QCOMPARE(lines.first(),
                 R"("from","to","port","why","from addresses","to addresses","encryption")");
        QByteArrayList encryptedPorts;
        for (const QByteArray &line : lines) {
            if (line.endsWith(R"(,"encrypted")"))
                encryptedPorts.append(line.split('"').at(5));
        }
        std::ranges::sort(encryptedPorts);
        QCOMPARE(encryptedPorts.join(' '), "443 7711 9443 9711");
    }

    void job_stops_with_the_last_host_that_can_do_it()
    {
        using enum Outage;
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        const auto withoutNode = [&plan](qsizetype i) { return outagesOf(plan, plan.nodes[i].ip); };
        QCOMPARE(withoutNode(0), QList{Artifacts});
        for (const qsizetype i : {1, 2, 3, 4, 5})
            QCOMPARE(withoutNode(i), QList<Outage>());
        QCOMPARE(withoutNode(6), QList{Dashboards});
        QCOMPARE(outagesOf(plan, plan.connection().host), (QList{SignIn, Results}));
        QCOMPARE(outagesOf(plan, plan.hosts[0].address), QList{HBaseMaster});
        QCOMPARE(outagesOf(plan, plan.hosts[1].address), QList<Outage>());

        plan.spark.masterCount = 1;
        QCOMPARE(withoutNode(2), QList{SparkMaster});
        for (const qsizetype i : {1, 3, 5})
            moveToHostOf(plan, i, i - 1);
        QCOMPARE(withoutNode(0), (QList{Receiving, Artifacts}));
        QCOMPARE(withoutNode(2), QList{Summaries});
        QCOMPARE(withoutNode(4), QList{Searching});
        plan.nodes[6].roles |= Role::Indexer;
        QCOMPARE(withoutNode(4), QList{PartOfIndex});

        plan.connection().host = u"192.0.2.53,192.0.2.54"_s;
        QCOMPARE(outagesOf(plan, u"192.0.2.53"_s), QList<Outage>());
        plan.eventStore.zookeeperQuorum.removeLast();
        QCOMPARE(outagesOf(plan, plan.hosts[1].address), QList{Storing});
    }

    void other_hosts_are_not_green_while_a_server_has_no_address()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.eventStore.regionServers.clear();
        QCOMPARE(describeHostFailures(profileOf(plan), plan).last().state, State::NotChecked);
        plan.eventStore.regionServers = {u"hbase2.example.com:16020"_s,
                                         u"hbase3.example.com:16020"_s};
        QCOMPARE(describeHostFailures(profileOf(plan), plan).last().state, State::Passed);
    }

    void both_drawings_mark_a_wrong_relation_data()
    {
        QTest::addColumn<PlanMutation>("plant");
        const auto addRow = [](const char *name, const PlanMutation &plant) {
            QTest::newRow(name) << plant;
        };
        addRow("receivers", [](ClusterPlan &plan) { moveToHostOf(plan, 1, 0); });
        addRow("indexers", [](ClusterPlan &plan) { moveToHostOf(plan, 4, 5); });
        addRow("database", [](ClusterPlan &plan) { plan.connection().host = plan.nodes[0].ip; });
        addRow("database by name",
               [](ClusterPlan &plan) { plan.connection().host = plan.nodes[3].hostName; });
        addRow("Subversion", [](ClusterPlan &plan) {
            plan.deploymentSync.url = u"https://%1/svn"_s.arg(plan.nodes[2].ip);
        });
        addRow("Hadoop", [](ClusterPlan &plan) { plan.hosts[2].address = plan.hosts[1].address; });
        addRow("quorum", [](ClusterPlan &plan) {
            plan.eventStore.zookeeperQuorum[1] = plan.hosts[0].address;
        });
        addRow("host names", [](ClusterPlan &plan) {
            std::swap(plan.nodes[2].hostName, plan.nodes[5].hostName);
        });
        addRow("databases", [](ClusterPlan &plan) {
            std::swap(plan.databases.users.name, plan.databases.registry.name);
        });
    }
    void both_drawings_mark_a_wrong_relation()
    {
        QFETCH(const PlanMutation, plant);
        ClusterPlan plan = planWithoutIssues();
        plant(plan);
        QCOMPARE(markedCardCount(layoutTopology, plan), 1);
        QCOMPARE(markedCardCount(layoutNetwork, plan), 1);
    }

    void samples_and_trials_have_no_wrong_relation()
    {
        const auto relationsOf = [](const ClusterPlan &plan) {
            QStringList ids;
            for (const Issue &issue : validate(plan, &profileOf(plan)))
                ids.append(issue.id);
            return ids.filter(QRegularExpression(uR"(^host\.|^hosts\.address\.shared|swapped)"_s));
        };
        for (const ProductProfile &profile : builtInProfiles()) {
            for (const Pattern pattern : profile.patterns) {
                ClusterPlan plan = samplePlan(pattern, profile.id);
                QCOMPARE(relationsOf(plan), QStringList());
                for (NodePlan &node : plan.nodes)
                    node.ip = plan.connection().host;
                for (HostEntry &host : plan.hosts)
                    host.address = plan.connection().host;
                QCOMPARE(relationsOf(plan), QStringList(u"host.all-nodes"_s));
            }
        }
    }

    void drawing_fits_its_width_and_no_text_overlaps()
    {
        for (const int nodeCount : {2, 7, 40}) {
            const ClusterPlan plan = test::ordinaryPlan(nodeCount);
            for (const qreal width : {540, 700, 920}) {
                const TopologyDiagram diagram = layoutNetwork(
                    plan, &profileOf(plan), topologyState(plan, {}), {.availableWidth = width});
                QCOMPARE(test::firstUnreadableText(diagram, estimateTextWidth), QString());
                QCOMPARE_LE(diagram.bounds.width(), width);
                QVERIFY(diagram.description.contains("Binary 9611: not encrypted"_L1));
            }
        }
    }

    void each_improvement_ends_its_own_row()
    {
        ClusterPlan plan = planWithoutIssues();
        plan.security.keystore.clear();
        plan.security.hasCustomAdminPassword = false;
        const auto rowsWithFix = [&plan] {
            QList<ProtectionRow> rows = describeProtection(
                plan, connectionsOfPlan(profileOf(plan), plan), {}, QDateTime::currentDateTime());
            rows.removeIf([](const ProtectionRow &row) { return !row.fix.apply; });
            return rows;
        };
        QCOMPARE(rowsWithFix().size(), 3);
        for (const ProtectionRow &row : rowsWithFix())
            row.fix.apply(plan);
        QCOMPARE(rowsWithFix().size(), 0);
        QCOMPARE(encryptionOfDatabase(plan), Encryption::Encrypted);
    }

    void review_and_runbook_have_the_fingerprint_of_the_stored_plan()
    {
        const SampleFolder sample;
        const QByteArray review = sample.review();
        QVERIFY2(isWellFormed(review), review.constData());
        QCOMPARE(review.count("<svg"), 2);
        QCOMPARE(sample.bundle().exitCode, int(ExitDone));
        const QByteArray fingerprint =
            sha256HexDigest(sample.entryOfZip(u"indexer1"_s, u"das-setup/plan.dasplan"_s))
                .toLatin1();
        QVERIFY(review.contains(fingerprint));
        QVERIFY(sample.read(u"out/cluster/runbook.html"_s).contains(fingerprint));
    }

    void review_has_the_change_with_and_without_the_pack()
    {
        const SampleFolder sample;
        QCOMPARE(sample.bundle().exitCode, int(ExitDone));
        sample.edit([](ClusterPlan &plan) { plan.connection().host = u"192.0.2.54"_s; });
        const QStringList previous{u"--previous"_s, sample.folder.filePath(u"out/receiver1.zip"_s)};
        const QByteArray withPack = sample.review(previous);
        QVERIFY(QFile::remove(sample.pack));
        const QByteArray withoutPack = sample.review(previous);
        for (const QByteArray &page : {withPack, withoutPack}) {
            QVERIFY2(isWellFormed(page), page.constData());
            QVERIFY(page.contains("192.0.2.53 → 192.0.2.54") &&
                    page.contains("copy-databases.sh") && page.contains("To undo the change"));
            QVERIFY(!page.contains("-secret"));
            QCOMPARE(page.contains("only the two plans were compared"), page == withoutPack);
        }
        QVERIFY(sample.review().contains("Find out what changes"));
    }

    void review_is_refused_if_it_would_show_a_password()
    {
        const SampleFolder sample;
        sample.edit([](ClusterPlan &plan) {
            plan.databases.users.url = u"jdbc:mysql://db/users?password=db-secret"_s;
        });
        QVERIFY(!sample.review().contains("db-secret"));
        QCOMPARE(sample.read(u"review.html"_s), QByteArray());
    }

    void renamed_node_keeps_its_service_in_all_later_sets()
    {
        const SampleFolder sample;
        QCOMPARE(sample.bundle().exitCode, int(ExitDone));
        sample.edit([](ClusterPlan &plan) { plan.nodes[5].id = u"search"_s; });
        QCOMPARE(sample.bundle().exitCode, int(ExitDone));
        sample.edit([](ClusterPlan &plan) { plan.nodes[5].heapSize = u"3g"_s; });
        QCOMPARE(sample.bundle().exitCode, int(ExitDone));
        QVERIFY(sample.entryOfZip(u"search"_s, u"UPDATE.txt"_s)
                    .simplified()
                    .contains("systemctl stop das-indexer2"));
    }
};

const test::Registration<TestNetwork> registration;

} // namespace das::tst_network

#include "tst_network.moc"
