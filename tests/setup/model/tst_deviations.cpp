#include "base/profile/profilecatalog.h"
#include "sandbox/sandboxplan.h"
#include "setup/drawing/topologysvg.h"
#include "support/drawnplans.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_deviations {

namespace {

TopologyDiagram drawingOf(const ClusterPlan &plan)
{
    return layoutTopology(plan, profileById(plan.product), topologyState(plan, {}));
}

QStringList exportedTexts(const ClusterPlan &plan)
{
    return test::visibleTexts(topologySvg(drawingOf(plan), {u"Orders"_s, {}}));
}

QStringList highlightedTexts(const TopologyDiagram &diagram, const QString &cardId)
{
    QStringList texts;
    for (const DiagramText &text : diagram.texts) {
        for (const TextRun &run : text.runs) {
            if (text.boxId == cardId && !run.markedSetting.isEmpty() && run.bold)
                texts.append(run.text);
        }
    }
    return texts;
}

QStringList summaries(const ClusterPlan &plan)
{
    QStringList texts;
    for (const Deviation &deviation : findDeviations(plan))
        texts.append(deviation.summary);
    return texts;
}

} // namespace

class TestDeviations : public QObject {
    Q_OBJECT

private slots:
    void every_mistake_on_any_node_is_highlighted_in_the_export_data()
    {
        QTest::addColumn<int>("nodeCount");
        QTest::addColumn<int>("kind");
        for (const int nodeCount : {2, 7, 12, 40}) {
            for (int kind = 0; kind < test::plantedMistakes().size(); ++kind)
                QTest::addRow("%s, %d nodes", test::plantedMistakes()[kind].name, nodeCount)
                    << nodeCount << kind;
        }
    }
    void every_mistake_on_any_node_is_highlighted_in_the_export()
    {
        QFETCH(const int, nodeCount);
        QFETCH(const int, kind);
        const test::PlantedMistake mistake = test::plantedMistakes()[kind];
        for (int i = 0; i < nodeCount; i += 1 + nodeCount / 13) {
            ClusterPlan plan = test::ordinaryPlan(nodeCount);
            const QString expected = mistake.plant(plan.nodes[i]);
            const NodePlan &node = plan.nodes[i];
            const QList<Deviation> deviations = findDeviations(plan);
            const auto found =
                std::ranges::find(deviations, mistake.property, &Deviation::property);
            QVERIFY2(found != deviations.end() && found->nodeIndexes.contains(i),
                     qPrintable(node.id));
            // A node of a pair can have a misleading name only if it also lacks that role.
            QCOMPARE(deviations.size(), nodeCount == 2 && kind == 0 ? 2 : 1);
            const QStringList highlighted = highlightedTexts(drawingOf(plan), u"node:"_s + node.id);
            QVERIFY2(highlighted.contains(expected), qPrintable(highlighted.join(u'|')));
            const QStringList texts = exportedTexts(plan);
            QVERIFY(texts.contains(node.id) && texts.contains(node.ip));
            QVERIFY(texts.contains(expected) || mistake.property == NodeProperty::Network);
        }
    }

    void several_mistakes_do_not_hide_each_other()
    {
        for (const int nodeCount : {7, 12, 40}) {
            const ClusterPlan plan = test::planWithAllMistakes(nodeCount);
            QVERIFY2(findDeviations(plan).size() == test::plantedMistakes().size(),
                     qPrintable(summaries(plan).join(u'\n')));
        }
    }

    void ordinary_plan_has_no_mark_data()
    {
        QTest::addColumn<ClusterPlan>("plan");
        for (const int nodeCount : {0, 1, 2, 7, 12, 40, 200})
            QTest::addRow("%d nodes", nodeCount) << test::ordinaryPlan(nodeCount);
        for (const ProductProfile &profile : builtInProfiles()) {
            for (const auto &[pattern, name] : kPatternKeywords)
                QTest::addRow("%s %s", qPrintable(profile.id), name.data())
                    << samplePlan(pattern, profile.id);
            QTest::addRow("%s sandbox", qPrintable(profile.id))
                << sandboxPlan(profile, u"pack.zip"_s, u"/tmp/sandbox"_s);
        }
        const auto addChanged = [](const char *name, int nodeCount, const auto &change) {
            ClusterPlan plan = test::ordinaryPlan(nodeCount);
            for (int i = 0; i < nodeCount; ++i)
                change(plan.nodes[i], i);
            QTest::addRow("%s, %d nodes", name, nodeCount) << plan;
        };
        for (const int nodeCount : {2, 7, 12}) {
            addChanged("one machine", nodeCount, [](NodePlan &node, int i) {
                node.ip = u"10.0.2.1"_s;
                node.port += i;
                node.portOffset = i;
                node.home += QChar(u'a' + i);
            });
            addChanged("numbered folders", nodeCount,
                       [](NodePlan &node, int) { node.home = u"/opt/das"_s + node.id.back(); });
            addChanged("one heap in two spellings", nodeCount, [](NodePlan &node, int i) {
                node.heapSize = i == 0 ? u"4096m"_s : u"4g"_s;
            });
            addChanged("larger analyzers", nodeCount, [](NodePlan &node, int) {
                node.heapSize = node.roles.testFlag(Role::Analyzer) ? u"8g"_s : QString();
            });
        }
        for (const int networkCount : {2, 3})
            addChanged(networkCount == 2 ? "two zones" : "three zones", 12,
                       [networkCount](NodePlan &node, int i) {
                           node.ip = u"10.0.%1.%2"_s.arg(i % networkCount).arg(i + 1);
                       });
        ClusterPlan plan = test::ordinaryPlan(2);
        plan.nodes.append(test::ordinaryPlan(7).nodes[2]);
        QTest::newRow("pair with an added analyzer") << plan;
    }
    void ordinary_plan_has_no_mark()
    {
        QFETCH(const ClusterPlan, plan);
        QCOMPARE(summaries(plan), QStringList());
        QCOMPARE(std::ranges::count(drawingOf(plan).boxes, BoxKind::Mark, &DiagramBox::kind), 0);
    }

    void node_that_lacks_the_value_of_its_role_is_asked_about()
    {
        ClusterPlan plan = test::ordinaryPlan(12);
        for (const int i : {2, 3, 4})
            plan.nodes[i].heapSize = u"8g"_s;
        QCOMPARE(summaries(plan), QStringList{u"analyzer4 has another heap size"_s});
        QCOMPARE(highlightedTexts(drawingOf(plan), u"node:analyzer4"_s),
                 QStringList{u"Default heap"_s});
    }

    void question_names_the_field_and_the_usual_value()
    {
        ClusterPlan plan = test::ordinaryPlan(7);
        plan.nodes[5].ip = u"10.0.20.106"_s;
        const Deviation deviation = findDeviations(plan).value(0);
        QCOMPARE(deviation.where, u"nodes/5/ip"_s);
        QCOMPARE(deviation.summary, u"indexer2 is in another network"_s);
        QCOMPARE(deviation.explanation, u"6 other nodes are in 10.0.2.x."_s);
    }

    void values_that_are_no_deviations_are_still_drawn()
    {
        const QStringList texts =
            exportedTexts(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        QCOMPARE(texts.count(u"/home/das/wso2das-3.0.0"_s), 2);
        QCOMPARE(texts.filter(u"/home/<node>/wso2das-3.0.0 · Cluster port 4000"_s).size(), 1);
    }
};

const test::Registration<TestDeviations> registration;

} // namespace das::tst_deviations

#include "tst_deviations.moc"
