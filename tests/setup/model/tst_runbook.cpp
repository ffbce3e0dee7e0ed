#include "base/plan/databaseservers.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/output/bundle.h"
#include "setup/services/probecatalog.h"
#include "support/testmain.h"

#include <QRegularExpression>
#include <QTest>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace das::tst_runbook {

namespace {

QString htmlOf(const ClusterPlan &plan, const RunbookDetails &details = {})
{
    return QString::fromUtf8(runbook(*profileById(plan.product), plan, {}, details));
}

/// Returns the text of the page on one line, or an empty string if the page is not well-formed.
QString textOf(const ClusterPlan &plan, const RunbookDetails &details = {})
{
    QXmlStreamReader xml(htmlOf(plan, details));
    QString text;
    while (!xml.atEnd()) {
        if (xml.readNext() == QXmlStreamReader::Characters)
            text += xml.text();
        else if (xml.isEndElement() && xml.name() == "td"_L1)
            text += u'|';
    }
    return xml.hasError() ? QString() : text.simplified();
}

QStringList capturedTexts(const QString &pattern, const QString &html)
{
    QStringList texts;
    for (const QRegularExpressionMatch &match : QRegularExpression(pattern).globalMatch(html))
        texts.append(match.captured(1));
    return texts;
}

/// Returns the sections to which the rows of the hand-over lead, in order.
QStringList stepsOf(const QString &html)
{
    QStringList sections = capturedTexts(u"<b><a href=\"#([^\"]*)\""_s, html);
    sections.removeDuplicates();
    return sections;
}

} // namespace

/// Tests what runbook.html says. tests/hosts/stranger.py follows it.
class TestRunbook : public QObject {
    Q_OBJECT

    const ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);

private slots:
    void page_is_well_formed_and_loads_nothing()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            const ClusterPlan plan = samplePlan(Pattern::MinimumHa, profile.id);
            for (const Delivery delivery : {Delivery::Bundle, Delivery::Folder}) {
                QVERIFY2(!textOf(plan, {delivery}).isEmpty(), qPrintable(profile.id));
                const QString html = htmlOf(plan, {delivery});
                QVERIFY(!html.contains(QRegularExpression(u"src=|href=\"[^#]|@import|<script"_s)));
                QVERIFY(html.indexOf("<svg"_L1) < html.indexOf("<h2>"_L1));
            }
        }
    }

    void page_describes_the_cluster()
    {
        const QString text = textOf(m_plan);
        for (const NodePlan &node : m_plan.nodes)
            QVERIFY2(text.contains(node.id) && text.contains(node.ip), qPrintable(node.id));
        for (const QString &part :
             {u"WSO2 DAS 3.0.0"_s, u"7 nodes"_s, u"Cluster 4000. HTTPS 9443"_s, u"regdb"_s,
              u"MySQL, 192.0.2.53:3306"_s, u"hbase1.example.com"_s})
            QVERIFY2(text.contains(part), qPrintable(part));
    }

    void html_is_escaped_and_a_password_in_a_url_is_left_out()
    {
        ClusterPlan plan = m_plan;
        plan.nodes[0].id = u"<script>alert(1)</script> & \"x\""_s;
        plan.nodes[1].hostName = u"</td></table><img src=x>"_s;
        plan.deploymentSync.url = u"http://das:svn-secret@svn.example.com/svn/das"_s;
        const QString text = textOf(plan);
        QVERIFY2(text.contains(plan.nodes[0].id), qPrintable(text));
        QVERIFY(text.contains(plan.nodes[1].hostName));
        QVERIFY(!text.contains("svn-secret"_L1));
    }

    void change_names_its_jars_but_no_password_of_a_url()
    {
        ClusterChange change{.plan = m_plan,
                             .earlierPlan = m_plan,
                             .installedNodes = {u"receiver1"_s},
                             .writtenFiles = {u"new.jar"_s},
                             .removedFiles = {u"old.jar"_s}};
        change.plan.deploymentSync.url = u"http://das:svn-secret@svn.example.com/other"_s;
        const QString text = textOf(change.plan, {.changes = {change, change}});
        QCOMPARE(text.count("New jar: new.jar"_L1), 2);
        QCOMPARE(text.count("Removed jar: old.jar"_L1), 2);
        QVERIFY(text.contains(u"→ http://das:"_s));
        QVERIFY(!text.contains("svn-secret"_L1));
    }

    void node_that_is_written_alone_does_not_start_first()
    {
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        const RemainingWork work =
            remainingWork(*profileById(plan.product), plan,
                          {.changes = {{.plan = plan, .newNodes = {u"node2"_s}}}});
        const QList<HandoverStep> steps = handoverSteps(plan, work);
        const auto start = std::ranges::find(steps, u"node2"_s, &HandoverStep::startOrderText);
        QVERIFY(start != steps.end() && start->task.startsWith("Let node1 start first"_L1));
    }

    void all_new_nodes_share_their_steps_and_get_the_missing_jars()
    {
        const ReadinessRow jars{.observation = ReadinessRow::Observation::JarsMissing,
                                .names = {u"mysql-connector-java-5.1.49.jar"_s}};
        const RemainingWork work =
            remainingWork(*profileById(m_plan.product), m_plan, {.readiness = {{jars}}});
        QVERIFY(work.readiness.lacksDriver());
        QList<HandoverStep> steps = handoverSteps(m_plan, work);
        steps.removeIf([](const HandoverStep &step) { return step.section != "start"_L1; });
        QCOMPARE(steps.size(), 2);
        QCOMPARE(steps[0].nodes.size(), m_plan.nodes.size());
        QVERIFY(steps[0].task.contains(jars.names.first()));
        const QString order =
            u"receiver1 → receiver2 → analyzer1, analyzer2 → indexer1, indexer2 → dashboard"_s;
        QCOMPARE(steps[1].startOrderText(), order);
        QVERIFY(textOf(m_plan).contains(order));
    }

    void hand_over_and_steps_have_the_same_order()
    {
        const QString html = htmlOf(m_plan);
        QCOMPARE(stepsOf(html),
                 u"firewall databases hadoop subversion start clients"_s.split(u' '));
        QCOMPARE(capturedTexts(u"<h3 class=\"step\" id=\"([^\"]*)\""_s, html), stepsOf(html));
    }

    void steps_that_are_done_are_left_out()
    {
        using enum ServiceId;
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        RunbookDetails details;
        for (const ServiceId subject : {Databases, ZooKeeper, HBase, Subversion})
            details.readiness.rows.append(
                {&serviceWithId(subject), ReadinessRow::Observation::Ready});
        QCOMPARE(stepsOf(htmlOf(plan, details)).first(2), QStringList({u"firewall"_s, u"start"_s}));
        QVERIFY(textOf(plan, details).contains("Nothing is left to do"_L1));
        details.readiness.rows[0].observation = ReadinessRow::Observation::NotChecked;
        QVERIFY(stepsOf(htmlOf(plan, details)).contains("databases"_L1));
        QVERIFY(!textOf(plan, details).contains("Nothing is left to do"_L1));
    }

    void warning_of_any_service_is_a_step_and_is_never_green()
    {
        using enum ServiceId;
        const QMap<ServiceId, QString> recipients{{Databases, u"Database"_s},
                                                  {ZooKeeper, u"Hadoop"_s},
                                                  {HBase, u"Hadoop"_s},
                                                  {Hdfs, u"Hadoop"_s},
                                                  {Subversion, u"Subversion"_s}};
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        RunbookDetails details;
        for (const ServiceId subject : recipients.keys())
            details.readiness.rows.append(
                {&serviceWithId(subject), ReadinessRow::Observation::Ready, u"db:1"_s});
        for (qsizetype i = 0; i < recipients.size(); ++i) {
            RunbookDetails warned = details;
            ReadinessRow &row = warned.readiness.rows[i];
            row.observation = ReadinessRow::Observation::ReadyWithWarnings;
            row.advisedMaxConnections = row.isAbout(Databases) ? 1750 : 0;
            const QString html = htmlOf(plan, warned);
            QVERIFY(
                html.contains(u"#readiness\">%1 administrator"_s.arg(recipients[row.service->id])));
            QCOMPARE(html.count("state warning"_L1), 1);
            const QStringList ready = capturedTexts(u"state ok.*?<b>([^<]*)"_s, html);
            QCOMPARE(ready.size(), 1);
            QCOMPARE(ready.first().count(u','), recipients.size() - 2);
            QVERIFY(!ready.first().contains(row.title()));
            QCOMPARE(html.contains("<li class=\"done\""_L1), !row.isAbout(Databases));
            QCOMPARE(html.contains("Sets max_connections to 1750 on db:1"_L1),
                     row.isAbout(Databases));
        }
    }

    void only_a_folder_under_another_path_must_be_copied()
    {
        ClusterPlan plan = m_plan;
        const QString copy = u"First copy each folder to its host, as "_s + plan.nodes[0].home;
        QVERIFY(!textOf(plan, {Delivery::Folder}).contains(copy));
        plan.nodes[0].localFolder = u"/srv/demo/a"_s;
        QCOMPARE(textOf(plan, {Delivery::Folder}).count(copy), 1);
        QVERIFY(!textOf(plan).contains(copy));
    }

    void node_table_has_both_ports_of_the_spark_block_manager()
    {
        QVERIFY(textOf(m_plan, {}).contains("12000, 12001, "_L1));
    }

    void no_document_opens_a_port_without_sign_in_or_encryption()
    {
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2ei-6.1.1"_s);
        const ProductProfile &profile = *profileById(plan.product);
        const QList<BundleFile> files = clusterWideFiles(profile, plan, {});
        const QString csv =
            QString::fromUtf8(std::ranges::find(files, u"ports.csv"_s, &BundleFile::path)->bytes);
        const QString instructions = QString::fromUtf8(
            startHere(NodeNeeds(profile, plan), plan.nodes.first(), {}, {}, Delivery::Bundle));
        const QString page = textOf(plan);
        for (const QString &port : u"4041 8082 11501 6067 9764"_s.split(u' ')) {
            QCOMPARE(capturedTexts(u"\"([^\"]*)\",\"[^\"]*\",\"%1\""_s.arg(port), csv),
                     QStringList(u"KEEP CLOSED"_s));
            const QRegularExpression closed(u"Keep closed:[^:|]* %1\\b"_s.arg(port));
            const QRegularExpression restricted(
                u"(that need them:[\\d\\s]*|--dports [\\d,]*)%1\\b"_s.arg(port));
            QVERIFY2(instructions.contains(restricted), qPrintable(port));
            QCOMPARE(page.count(port), plan.nodes.size());
            QCOMPARE(page.count(closed), plan.nodes.size());
        }
    }

    void existing_cluster_is_only_changed()
    {
        ClusterPlan plan = m_plan;
        for (NodePlan &node : plan.nodes)
            node.importedFrom = u"/nowhere"_s;
        QCOMPARE(stepsOf(htmlOf(plan)), QStringList(u"restart"_s));
        plan.nodes.last().importedFrom.clear();
        QCOMPARE(stepsOf(htmlOf(plan)), u"firewall databases restart start clients"_s.split(u' '));
    }

    void only_a_new_cluster_has_a_task_for_a_filled_repository()
    {
        const Readiness readiness{{{&serviceWithId(ServiceId::Subversion),
                                    ReadinessRow::Observation::ReadyWithWarnings}}};
        const auto hasTask = [&readiness](const ClusterPlan &plan,
                                          const QList<ClusterChange> &changes) {
            const RemainingWork work = remainingWork(*profileById(plan.product), plan,
                                                     {.readiness = readiness, .changes = changes});
            return std::ranges::count(handoverSteps(plan, work), u"Subversion administrator"_s,
                                      &HandoverStep::title) > 0;
        };
        QVERIFY(hasTask(m_plan, {}));
        QVERIFY(!hasTask(
            m_plan, {{.plan = m_plan, .earlierPlan = m_plan, .installedNodes = {u"receiver1"_s}}}));
        ClusterPlan imported = m_plan;
        imported.nodes.first().importedFrom = u"/nowhere"_s;
        QVERIFY(!hasTask(imported, {}));
    }

    void every_connection_pool_is_counted_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<EventStoreKind>("store");
        QTest::addColumn<int>("pools");
        QTest::newRow("HBase") << u"wso2das-3.0.0"_s << EventStoreKind::HBase << 5;
        QTest::newRow("MySQL") << u"wso2das-3.1.0"_s << EventStoreKind::Database << 6;
        QTest::newRow("MySQL with the index data")
            << u"wso2das-3.0.0"_s << EventStoreKind::Database << 7;
    }

    void every_connection_pool_is_counted()
    {
        QFETCH(QString, product);
        QFETCH(EventStoreKind, store);
        QFETCH(int, pools);
        ClusterPlan plan = samplePlan(Pattern::Custom, product);
        plan.eventStore.kind = store;
        QVERIFY(textOf(plan).contains(u"max_connections above %1."_s.arg(pools * 50 * 4)));
    }

    void each_database_server_is_listed()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        DatabaseConnection oracleConnection;
        changeDatabaseType(oracleConnection, *databaseTypeOfUrl(u"jdbc:oracle:"_s));
        oracleConnection.name = u"ora"_s;
        oracleConnection.host = u"db9"_s;
        plan.connections.append(oracleConnection);
        plan.databases.metrics = {.connection = oracleConnection.name, .name = u"das_metrics"_s};
        plan.databases.users.user = u"useradmin"_s;
        const QString text = textOf(plan);
        QVERIFY(text.section(u"Oracle (db9"_s, 1, 1).contains(u"set processes above 350."_s));
        QVERIFY(text.contains(u"das_metrics|metrics of all nodes|Oracle, db9:1521|"_s));
        QVERIFY(text.contains(u"MySQL, 192.0.2.53:3306|useradmin|"_s));
    }

    void db2_server_is_not_called_mysql()
    {
        ClusterPlan plan = m_plan;
        plan.connection().url = u"jdbc:db2://db.example:50000/{database}"_s;
        plan.connection().driverClass = u"com.ibm.db2.jcc.DB2Driver"_s;
        QVERIFY(textOf(plan).contains("DB2 ("_L1));
        for (const BundleFile &file : clusterWideFiles(*profileById(plan.product), plan, {})) {
            if (file.path == kRunbookFileName || file.path == "ports.csv"_L1)
                QVERIFY2(!file.bytes.contains("MySQL"), qPrintable(file.path));
        }
    }

    void risks_have_the_words_of_the_nodes_instructions_and_appear_once()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        const NodeNeeds needs(*profileById(plan.product), plan);
        const QString instructions =
            QString::fromUtf8(startHere(needs, plan.nodes[1], {}, {}, Delivery::Bundle) +
                              updateInstructions(needs, plan.nodes[1], {}, Delivery::Bundle))
                .simplified();
        ClusterPlan imported = plan;
        for (NodePlan &node : imported.nodes)
            node.importedFrom = u"/nowhere"_s;
        for (const Delivery delivery : {Delivery::Bundle, Delivery::Folder}) {
            const QString text = textOf(plan, {delivery}) + textOf(imported, {delivery});
            for (const QString &risk :
                 {u"nodes stop together, for some minutes"_s, u"events are lost while the server"_s,
                  u"keep up to 32,768 events each"_s, u"counts of the last minute are lost"_s,
                  u"before the first commit to Subversion has ended"_s}) {
                QVERIFY2(text.count(risk) == 1, qPrintable(risk));
                QVERIFY2(instructions.contains(risk), qPrintable(risk));
            }
            QVERIFY(!text.contains("one node at a time"_L1));
            QVERIFY(!text.contains("node.sh"_L1)); // Only the nodes' texts have those commands.
        }
    }

    void page_names_its_set_and_explains_only_its_own_steps()
    {
        ClusterPlan smaller = m_plan;
        smaller.nodes.removeAt(5);
        const ClusterChange removal{.id = u"20270104T134800Z"_s,
                                    .plan = smaller,
                                    .earlierPlan = m_plan,
                                    .installedNodes = {u"receiver1"_s},
                                    .changedNodes = {u"receiver1"_s}};
        QVERIFY(textOf(smaller, {.changes = {removal}})
                    .contains(u"Bundles of 2027-01-04 13:48 UTC · ID "_s + removal.id));
        const QString html = htmlOf(smaller, {.changes = {removal}});
        for (const QString &section : {u"removal"_s, u"restart"_s}) {
            QVERIFY2(html.contains(u"id=\"%1\""_s.arg(section)), qPrintable(section));
            QVERIFY2(!htmlOf(m_plan).contains(u"id=\"%1\""_s.arg(section)), qPrintable(section));
        }
    }

    void logs_and_start_commands_of_all_nodes_are_named()
    {
        const QString text = textOf(m_plan);
        QVERIFY(text.contains("das-setup status PLAN --logs receiver1=receiver1.log --logs"_L1));
        QCOMPARE(text.count(" --logs "_L1), m_plan.nodes.size());
        QCOMPARE(text.count("sh bin/wso2server.sh -indexerNode start"_L1), 2);
    }
};

const test::Registration<TestRunbook> registration;

} // namespace das::tst_runbook

#include "tst_runbook.moc"
