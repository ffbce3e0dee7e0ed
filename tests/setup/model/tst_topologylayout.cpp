#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/drawing/markedtext.h"
#include "setup/drawing/primitives.h"
#include "setup/drawing/services.h"
#include "setup/drawing/textmeasure.h"
#include "setup/drawing/topologylayout.h"
#include "support/drawnplans.h"
#include "support/testmain.h"

#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_topologylayout {

namespace {

constexpr qreal kPixelTolerance = 0.01;

ClusterPlan sevenNodePlan()
{
    return samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
}

/// Returns a plan with `count` nodes of all four roles. The first node commits to Subversion.
ClusterPlan planWithNodeCount(int count)
{
    ClusterPlan plan = sevenNodePlan();
    plan.nodes.clear();
    constexpr std::array kRepeatingRoleSequence{Role::Receiver, Role::Receiver, Role::Analyzer,
                                                Role::Indexer,  Role::Indexer,  Role::Dashboard,
                                                Role::Receiver, Role::Analyzer};
    for (int i = 0; i < count; ++i) {
        NodePlan node;
        node.roles = kRepeatingRoleSequence[static_cast<size_t>(i) % kRepeatingRoleSequence.size()];
        node.id = u"node"_s + QString::number(i + 1);
        node.ip = u"10.20.%1.%2"_s.arg(i / 250).arg(i % 250 + 1);
        node.database = "db"_L1 + node.id;
        plan.nodes.append(node);
    }
    plan.deploymentSync.autoCommitNodeId = u"node1"_s;
    return plan;
}

Issue makeIssue(Severity severity, const QString &where)
{
    return {u"rule"_s, severity, where, u"message of "_s + where, {}, {}};
}

TopologyDiagram layoutPlan(const ClusterPlan &plan, const QList<Issue> &issues = {})
{
    return layoutTopology(plan, profileById(plan.product), topologyState(plan, issues));
}

QList<DiagramBox> boxesOfKind(const TopologyDiagram &diagram, BoxKind kind)
{
    QList<DiagramBox> found;
    std::ranges::copy_if(diagram.boxes, std::back_inserter(found),
                         [kind](const DiagramBox &box) { return box.kind == kind; });
    return found;
}

const DiagramBox *findBoxById(const TopologyDiagram &diagram, const QString &id)
{
    const auto found = std::ranges::find(diagram.boxes, id, &DiagramBox::id);
    return found == diagram.boxes.end() ? nullptr : &*found;
}

bool containsRect(const QRectF &outer, const QRectF &inner)
{
    return outer.adjusted(-kPixelTolerance, -kPixelTolerance, kPixelTolerance, kPixelTolerance)
        .contains(inner);
}

QString iconNamesInBox(const TopologyDiagram &diagram, const QString &boxId)
{
    QStringList names;
    for (const DiagramIcon &icon : diagram.icons)
        if (icon.boxId == boxId)
            names.append(icon.name);
    return names.join(u' ');
}

bool hasText(const TopologyDiagram &diagram, const QString &boxId, const QString &text)
{
    return std::ranges::any_of(diagram.texts, [&](const DiagramText &diagramText) {
        return diagramText.boxId == boxId && diagramText.text() == text;
    });
}

/// Returns the name of the diagram box whose rectangle is within 3 pixels of `point`.
QString boxNameAt(const TopologyDiagram &diagram, QPointF point)
{
    for (const DiagramBox &box : diagram.boxes) {
        if (!box.id.isEmpty() && box.rect.adjusted(-3, -3, 3, 3).contains(point))
            return box.id.section(u':', 1);
    }
    return {};
}

/// Returns the flows of events in a form such as "publishers > receivers".
QStringList describeEventArrows(const TopologyDiagram &diagram)
{
    QStringList arrowDescriptions;
    for (const DiagramArrow &arrow : diagram.arrows) {
        if (arrow.id.startsWith("flow:"_L1))
            arrowDescriptions.append(boxNameAt(diagram, arrow.start) + u" > "_s +
                                     boxNameAt(diagram, arrow.head[0]));
    }
    return arrowDescriptions;
}

/// Returns the name and the address on each card of a node or a range.
QStringList nodeCardTexts(const TopologyDiagram &diagram)
{
    QStringList texts;
    for (const DiagramBox &card : boxesOfKind(diagram, BoxKind::Card)) {
        if (card.where.startsWith("nodes/"_L1))
            texts.append(card.label + u" at "_s + card.details.first());
    }
    return texts;
}

/// Checks the rules that hold for every plan. Returns the first violation, or an empty string.
QString firstLayoutViolation(const TopologyDiagram &diagram, const ClusterPlan &plan)
{
    QSet<QString> ids;
    for (const DiagramBox &box : diagram.boxes) {
        for (const QString &id : box.foldedIds + QStringList{box.id}) {
            if (!id.isEmpty() && ids.contains(id))
                return u"two boxes "_s + id;
            ids.insert(id);
        }
        if (!containsRect(diagram.bounds, box.rect))
            return box.id + u" leaves the bounds"_s;
    }
    for (const QString &id : nodeBoxIds(plan))
        if (!ids.contains(id))
            return u"no box "_s + id;
    const QList<DiagramBox> groups = boxesOfKind(diagram, BoxKind::Group);
    const QList<DiagramBox> cards = boxesOfKind(diagram, BoxKind::Card);
    for (const QList<DiagramBox> &boxes : {groups + boxesOfKind(diagram, BoxKind::Client), cards}) {
        for (qsizetype i = 0; i < boxes.size(); ++i)
            for (qsizetype k = 0; k < i; ++k)
                if (boxes[i].rect.intersects(boxes[k].rect))
                    return boxes[i].id + u" overlaps "_s + boxes[k].id;
    }
    for (const DiagramBox &card : cards)
        if (card.id != kLoadBalancerCardId &&
            std::ranges::none_of(groups, [&card](const DiagramBox &group) {
                return containsRect(group.rect, card.rect);
            }))
            return card.id + u" is in no group"_s;
    return test::firstUnreadableText(diagram, estimateTextWidth);
}

} // namespace

class TestTopologyLayout : public QObject {
    Q_OBJECT

private slots:
    void each_service_has_its_own_title_and_label()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.databases.metrics.url = u"jdbc:postgresql://192.0.2.60:5432/metrics"_s;
        const QList<TopologyService> services = topologyServices(plan, nullptr, {});
        QCOMPARE(
            (QStringList{services[1].title, services[1].addresses.first(), services[1].detail}),
            (QStringList{u"PostgreSQL"_s, u"root@192.0.2.60:5432"_s, u"1 database"_s}));
    }

    void layout_is_valid_for_any_number_of_nodes_data()
    {
        QTest::addColumn<int>("count");
        for (const int count : {0, 1, 2, 7, 8, 12, 40, 200, 1000})
            QTest::addRow("%d nodes", count) << count;
    }

    void layout_is_valid_for_any_number_of_nodes()
    {
        QFETCH(int, count);
        const ClusterPlan plan = planWithNodeCount(count);
        QList<Issue> issues;
        for (int i = 0; i < count; i += 9)
            issues.append(makeIssue(i % 2 == 0 ? Severity::Error : Severity::Warning,
                                    u"nodes/%1/port"_s.arg(i)));
        const TopologyDiagram diagram = layoutPlan(plan, issues);
        QCOMPARE(firstLayoutViolation(diagram, plan), QString());
    }

    void layout_is_valid_for_any_text_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("empty") << QString();
        QTest::newRow("very long") << u"a-name-without-end."_s.repeated(50);
        QTest::newRow("combining marks") << u"e\u0301\u0302\u0303"_s.repeated(60);
        QTest::newRow("right to left") << u"\u05e9\u05dc\u05d5\u05dd"_s.repeated(30);
        QTest::newRow("full width") << u"\u6771\u4eac"_s.repeated(30);
        QTest::newRow("joined emoji")
            << u"\U0001F468\u200d\U0001F469\u200d\U0001F467"_s.repeated(20);
        QTest::newRow("lone surrogate") << QString(QChar(0xdc00)).repeated(30);
        QTest::newRow("line breaks") << u"a\nb\r\n\u2028c\t"_s;
        QTest::newRow("digits") << u"1234567890"_s.repeated(9);
    }

    void layout_is_valid_for_any_text()
    {
        QFETCH(QString, text);
        for (const int count : {3, 20, 70}) {
            ClusterPlan plan = planWithNodeCount(count);
            plan.cluster.domain = plan.connection().host = plan.eventStore.dfsDataDir = text;
            plan.eventStore.hbaseMaster = text;
            plan.eventStore.zookeeperQuorum = QStringList(count, text);
            plan.deploymentSync.url = "https://"_L1 + text + "/"_L1 + text;
            for (NodePlan &node : plan.nodes)
                node.id = node.ip = text;
            const TopologyDiagram diagram =
                layoutPlan(plan, {makeIssue(Severity::Error, u"nodes/2"_s)});
            QCOMPARE(firstLayoutViolation(diagram, plan), QString());
            for (const DiagramText &diagramText : diagram.texts)
                QCOMPARE(toDrawableText(diagramText.text()), diagramText.text().trimmed());
        }
    }

    void layout_is_valid_for_any_mix_of_roles()
    {
        ClusterPlan plan = planWithNodeCount(16);
        for (int i = 0; i < 16; ++i) {
            plan.nodes[i].roles = Roles::fromInt(Roles::Int(i));
            plan.nodes[i].portOffset = 1000 * i;
            plan.nodes[i].port = 40000 + i;
        }
        const TopologyDiagram diagram = layoutPlan(plan);
        QCOMPARE(firstLayoutViolation(diagram, plan), QString());
        QVERIFY(hasText(diagram, u"node:node4"_s, u"Also an indexer"_s));
    }

    void equal_nodes_fold_into_a_range()
    {
        ClusterPlan plan = test::ordinaryPlan(40);
        plan.nodes[6].port = 4100;
        const TopologyDiagram diagram = layoutPlan(plan);
        QCOMPARE(nodeCardTexts(diagram),
                 (QStringList{u"receiver1 at 10.0.2.101"_s, u"receiver2 at 10.0.2.102"_s,
                              u"analyzer[1-4, 6-18] at 10.0.2.[103-106, 108-120]"_s,
                              u"analyzer5 at 10.0.2.107"_s, u"indexer1 to 18 at 10.0.2.[121-138]"_s,
                              u"dashboard1, 2 at 10.0.2.[139-140]"_s}));
        QVERIFY(hasText(diagram, u"group:analyzers"_s, u"18 nodes, 2 Spark masters"_s));
        QCOMPARE(nodeCardTexts(layoutPlan(test::ordinaryPlan(7))).size(), 7);
    }

    void long_range_is_wrapped_between_its_numbers()
    {
        ClusterPlan plan = test::ordinaryPlan(40);
        for (const int i : {5, 9, 13, 16})
            plan.nodes[i].port = 4100 + i;
        for (const DiagramText &text : layoutPlan(plan).texts) {
            if (text.boxId == "range:node:analyzer1"_L1)
                QVERIFY2(text.text().endsWith(u',') || text.text().endsWith(u']') ||
                             text.text().endsWith("14 nodes"_L1),
                         qPrintable(text.text()));
        }
    }

    void address_outside_the_run_has_its_own_card()
    {
        // At the end of the plan, no other address shows which one was meant.
        ClusterPlan plan = test::ordinaryPlan(40);
        plan.nodes.resize(38);
        plan.nodes.last().ip = u"10.0.2.38"_s;
        QCOMPARE(
            nodeCardTexts(layoutPlan(plan)).last(2),
            (QStringList{u"indexer1 to 17 at 10.0.2.[121-137]"_s, u"indexer18 at 10.0.2.38"_s}));
    }

    void numbered_values_are_folded_with_their_nodes()
    {
        ClusterPlan plan = test::ordinaryPlan(12);
        for (int i = 0; i < 12; ++i)
            plan.nodes[i].database = u"carbon%1"_s.arg(21 + i);
        QVERIFY(findBoxById(layoutPlan(plan), u"range:node:indexer1"_s)
                    ->details.contains("Database carbon[27-30]"_L1));
    }

    void forty_nodes_in_two_networks_have_two_cards_for_each_role()
    {
        ClusterPlan plan = test::ordinaryPlan(40);
        for (int i = 0; i < 40; ++i)
            plan.nodes[i].ip = u"10.8.%1.%2"_s.arg(i % 3 == 0 ? 4 : 5).arg(5 + i * 89 % 241);
        const TopologyDiagram diagram = layoutPlan(plan);
        QCOMPARE(firstLayoutViolation(diagram, plan), QString());
        QCOMPARE(nodeCardTexts(diagram).size(), 8);
    }

    void cards_use_the_available_width_before_they_need_another_row()
    {
        ClusterPlan plan = test::ordinaryPlan(40);
        for (const int i : {5, 9, 13, 16})
            plan.nodes[i].port = 4100 + i;
        const TopologyDiagram diagram = layoutTopology(plan, nullptr, {}, {.availableWidth = 1600});
        QCOMPARE(findBoxById(diagram, u"node:analyzer15"_s)->rect.top(),
                 findBoxById(diagram, u"range:node:analyzer1"_s)->rect.top());
    }

    void card_is_only_as_high_as_its_text()
    {
        const TopologyDiagram diagram = layoutPlan(sevenNodePlan());
        for (const DiagramBox &card : boxesOfKind(diagram, BoxKind::Card)) {
            QRectF textArea;
            for (const DiagramText &text : diagram.texts)
                textArea |= text.boxId == card.id ? text.rect : QRectF();
            QCOMPARE(card.rect.bottom() - textArea.bottom(), textArea.top() - card.rect.top());
        }
    }

    void pair_is_called_active_and_standby_only_without_a_status()
    {
        for (const ClusterPlan &plan : {test::ordinaryPlan(2), sevenNodePlan()}) {
            QVERIFY(layoutPlan(plan).description.contains("standby"_L1));
            TopologyState state;
            state.elements[nodeBoxIds(plan).first()].status = u"Stopped"_s;
            QVERIFY(!layoutTopology(plan, nullptr, state).description.contains("standby"_L1));
        }
    }

    void node_with_a_fault_or_progress_of_its_own_has_its_own_card()
    {
        const ClusterPlan plan = test::ordinaryPlan(12);
        TopologyState state;
        for (const QString &id : nodeBoxIds(plan))
            state.elements[id] = {State::Passed, u"Running"_s};
        state.elements[u"node:analyzer1"_s] =
            state.elements[u"node:analyzer2"_s] = {State::Error, u"Stopped"_s};
        state.elements[u"node:indexer4"_s] = {State::Running, u"Starting"_s};
        QCOMPARE(nodeCardTexts(layoutTopology(plan, nullptr, state)).sliced(2, 5),
                 (QStringList{u"analyzer1, Stopped at 10.0.2.103"_s,
                              u"analyzer2, Stopped at 10.0.2.104"_s,
                              u"analyzer3, 4, Running at 10.0.2.[105-106]"_s,
                              u"indexer1 to 3, Running at 10.0.2.[107-109]"_s,
                              u"indexer4, Starting at 10.0.2.110"_s}));
    }

    void arrows_show_the_flow_of_events()
    {
        QCOMPARE(describeEventArrows(layoutPlan(sevenNodePlan())),
                 (QStringList{u"publishers > receivers"_s, u"receivers > event-store"_s,
                              u"event-store > analyzers"_s, u"analyzers > event-store"_s,
                              u"event-store > indexers"_s, u"event-store > dashboards"_s,
                              u"dashboards > users"_s}));
    }

    void load_balancer_is_between_the_dashboards_and_their_users()
    {
        for (ClusterPlan plan : {sevenNodePlan(), planWithNodeCount(40),
                                 samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s),
                                 samplePlan(Pattern::Custom, u"wso2das-3.1.0"_s)}) {
            plan.cluster.loadBalancerHostName = u"das.example.com"_s;
            const TopologyDiagram diagram = layoutPlan(plan);
            QCOMPARE(firstLayoutViolation(diagram, plan), QString());
            QVERIFY(hasText(diagram, kLoadBalancerCardId, plan.cluster.loadBalancerHostName));
            QCOMPARE(describeEventArrows(diagram).last(), u"load-balancer > users"_s);
            plan.cluster.loadBalancerHostName = QString(200, u'w');
            QCOMPARE(firstLayoutViolation(layoutPlan(plan), plan), QString());
        }
    }

    void ha_pair_is_drawn_as_one_group_with_arrows_to_and_from_the_event_store()
    {
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        const TopologyDiagram diagram = layoutPlan(plan);
        QCOMPARE(firstLayoutViolation(diagram, plan), QString());
        QVERIFY(hasText(diagram, u"group:receivers"_s, u"High-availability pair"_s));
        QCOMPARE(describeEventArrows(diagram),
                 (QStringList{u"publishers > receivers"_s, u"receivers > event-store"_s,
                              u"event-store > receivers"_s, u"receivers > users"_s}));
    }

    void cards_show_name_address_and_state()
    {
        TopologyState state;
        state.elements[u"node:receiver1"_s] = {
            .mark = State::Passed, .status = u"Running"_s, .failoverStates = {u"Active"_s}};
        state.elements[kDatabaseCardId] = {.product = u"MariaDB"_s, .version = u"10.11.19"_s};
        const TopologyDiagram diagram =
            layoutTopology(sevenNodePlan(), profileById(sevenNodePlan().product), state);
        QCOMPARE(firstLayoutViolation(diagram, sevenNodePlan()), QString());
        for (const QString &text : {u"receiver1"_s, u"192.0.2.205"_s, u"Running, Active"_s})
            QVERIFY2(hasText(diagram, u"node:receiver1"_s, text), qPrintable(text));
        QCOMPARE(findBoxById(diagram, u"node:receiver1"_s)->label, u"receiver1, Running, Active"_s);
        QCOMPARE(iconNamesInBox(diagram, u"node:receiver1"_s), u"ok"_s);
        QCOMPARE(iconNamesInBox(diagram, u"node:receiver2"_s), QString());
        QVERIFY(hasText(diagram, kDatabaseCardId, u"MariaDB 10.11.19"_s));
        QVERIFY(hasText(diagram, {}, u"Thrift 7611"_s));
    }

    void cards_do_not_move_when_a_state_changes()
    {
        TopologyState running;
        for (const QString &id : nodeBoxIds(sevenNodePlan()))
            running.elements[id] = {State::Passed, u"Running"_s};
        TopologyState state = running;
        state.elements[u"node:indexer1"_s] = {.mark = State::Error,
                                              .status = u"Running, 2 errors"_s};
        for (const QLatin1StringView id : {kZooKeeperCardId, kHBaseCardId, kDatabaseCardId})
            state.elements[id] = {.mark = State::Error, .reachable = false};
        const ProductProfile *profile = profileById(sevenNodePlan().product);
        const TopologyDiagram changed = layoutTopology(sevenNodePlan(), profile, state);
        for (const DiagramBox &box : layoutTopology(sevenNodePlan(), profile, running).boxes)
            QCOMPARE(findBoxById(changed, box.id)->rect, box.rect);
    }

    void arrow_names_each_port_if_the_port_offsets_differ()
    {
        ClusterPlan plan = sevenNodePlan();
        plan.nodes[0].portOffset = 1;
        const TopologyDiagram diagram = layoutPlan(plan);
        QVERIFY(diagram.description.startsWith("Publishers: Thrift 7611, 7612."_L1));
        QCOMPARE(std::ranges::count(diagram.boxes, u"nodes/0/portOffset"_s, &DiagramBox::where), 2);
    }

    void failed_zookeeper_server_is_marked_in_the_quorum()
    {
        const ClusterPlan plan = sevenNodePlan();
        TopologyState state = topologyState(plan, {});
        state.elements[kHBaseCardId] = {.mark = State::Error, .reachable = false};
        state.elements[kZooKeeperCardId].mark = State::Warning;
        state.elements[zooKeeperServerKey(u"hbase3.example.com:2181"_s)].mark = State::Error;
        const TopologyDiagram diagram = layoutTopology(plan, profileById(plan.product), state);
        QVERIFY(hasText(diagram, kHBaseCardId, u"HBase No response"_s));
        QCOMPARE(iconNamesInBox(diagram, kZooKeeperCardId), u"warning error"_s);
        QVERIFY(hasText(diagram, kZooKeeperCardId, u"hbase3.example.com:2181"_s));
    }

    void diagram_shows_the_services_that_the_plan_uses_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<EventStoreKind>("store");
        QTest::addColumn<QString>("titles");
        QTest::newRow("DAS 3.0.0") << u"wso2das-3.0.0"_s << EventStoreKind::HBase
                                   << u"MySQL ZooKeeper HBase HDFS Subversion"_s;
        QTest::newRow("HDFS only with an analytics file system")
            << u"wso2das-3.1.0"_s << EventStoreKind::HBase << u"MySQL ZooKeeper HBase Subversion"_s;
        QTest::newRow("no HBase with MySQL as event store")
            << u"wso2das-3.0.0"_s << EventStoreKind::Database << u"MySQL Subversion"_s;
        QTest::newRow("unknown product")
            << u"other"_s << EventStoreKind::HBase << u"MySQL ZooKeeper HBase Subversion"_s;
    }

    void diagram_shows_the_services_that_the_plan_uses()
    {
        QFETCH(QString, product);
        QFETCH(EventStoreKind, store);
        ClusterPlan plan = sevenNodePlan();
        plan.product = product;
        plan.eventStore.kind = store;
        QStringList titles;
        for (const TopologyService &service : topologyServices(plan, profileById(product), {}))
            titles.append(service.title);
        QTEST(titles.join(u' '), "titles");
    }

    void issues_are_shown_on_the_affected_diagram_box_data()
    {
        QTest::addColumn<QString>("where");
        QTest::addColumn<QString>("box");
        QTest::newRow("node") << u"nodes/1/port"_s << u"node:receiver2"_s;
        QTest::newRow("database") << u"connections/main/urlOptions"_s << QString(kDatabaseCardId);
        QTest::newRow("quorum") << u"eventStore/zookeeperQuorum"_s << QString(kZooKeeperCardId);
        QTest::newRow("file system") << u"eventStore/hdfs"_s << QString(kHdfsCardId);
        QTest::newRow("repository") << u"deploymentSync/url"_s << QString(kSubversionCardId);
    }

    void issues_are_shown_on_the_affected_diagram_box()
    {
        QFETCH(QString, where);
        QFETCH(QString, box);
        const TopologyState state = topologyState(
            sevenNodePlan(), {makeIssue(Severity::Hint, where), makeIssue(Severity::Error, where),
                              makeIssue(Severity::Warning, where)});
        QCOMPARE(state.element(box).mark, State::Error);
        QCOMPARE(state.element(box).issue, u"message of "_s + where);
        QCOMPARE(state.errorCount + state.warningCount + state.hintCount, 3);
        const TopologyDiagram diagram =
            layoutTopology(sevenNodePlan(), profileById(u"wso2das-3.0.0"), state);
        QVERIFY(iconNamesInBox(diagram, box).contains(u"error"_s));
        QCOMPARE(findBoxById(diagram, box)->fill, ColourRole::ErrorTint);
    }

    void ids_are_stable_and_unique()
    {
        ClusterPlan plan = planWithNodeCount(4);
        plan.nodes[1].id = plan.nodes[0].id;
        plan.nodes[2].id.clear();
        plan.nodes[3].id = u"node1#2"_s;
        const QStringList ids = nodeBoxIds(plan);
        QCOMPARE(ids.first(3), QStringList({u"node:node1"_s, u"node:node1#2"_s, u"node:#3"_s}));
        QCOMPARE(QSet<QString>(ids.begin(), ids.end()).size(), 4);
        plan.nodes[0].ip = u"10.0.0.1"_s;
        QCOMPARE(nodeBoxIds(plan), ids);
        QCOMPARE(firstLayoutViolation(layoutPlan(plan), plan), QString());
    }

    void marked_address_is_not_split_between_two_lines()
    {
        const Paragraph text{
            {{u"hbase3 "_s}, {u"192.0."_s}, markedRun(u"20"_s, u"hosts/hbase3"_s), {u".172"_s}}};
        const qreal addressWidth = unwrappedWidth({text.runs.sliced(1)}, estimateTextWidth);
        for (int spareWidth = 0; spareWidth < 60; ++spareWidth) {
            const TopologyDiagram lines =
                layOutText({text}, {.width = addressWidth + spareWidth}, estimateTextWidth);
            QVERIFY2(lines.texts.last().text().endsWith("192.0.20.172"_L1),
                     qPrintable(lines.texts.last().text()));
        }
    }

    void text_that_is_too_wide_is_wrapped_without_loss()
    {
        ClusterPlan plan = sevenNodePlan();
        plan.nodes[2].home = u"/a-long-folder"_s.repeated(12);
        plan.nodes[2].id = u"n"_s.repeated(150);
        QString drawn;
        for (const DiagramText &text : layoutPlan(plan).texts)
            drawn += text.text();
        QVERIFY(drawn.contains(plan.nodes[2].home) && drawn.contains(plan.nodes[2].id));
    }
};

const test::Registration<TestTopologyLayout> registration;

} // namespace das::tst_topologylayout

#include "tst_topologylayout.moc"
