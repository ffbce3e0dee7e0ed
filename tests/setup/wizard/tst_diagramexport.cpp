#include "base/profile/profilecatalog.h"
#include "base/support/languages.h"
#include "setup/diagram/diagramexport.h"
#include "setup/diagram/diagrampainter.h"
#include "support/drawnplans.h"
#include "support/testmain.h"

#include <QApplication>
#include <QImage>
#include <QScopeGuard>
#include <QTest>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace das::tst_diagramexport {

namespace {

ClusterPlan planWithManyNodes()
{
    return test::planWithAllMistakes(200);
}

ClusterPlan withLongNames(ClusterPlan plan)
{
    const QString domain = u".analytics.frankfurt.production.example.com"_s;
    for (NodePlan &node : plan.nodes) {
        node.id += u"-of-the-orders-cluster"_s;
        node.ip = node.id + domain;
    }
    plan.connection().host = u"mysql-primary"_s + domain;
    for (QString &host : plan.eventStore.zookeeperQuorum)
        host += domain;
    plan.eventStore.hbaseMaster = u"hbase-master"_s + domain + u":60000"_s;
    plan.deploymentSync.url = u"https://svn"_s + domain + u"/repositories/orders/trunk"_s;
    plan.cluster.loadBalancerHostName = u"dashboards"_s + domain;
    return plan;
}

DiagramExportData createDiagramExportData(const ClusterPlan &plan)
{
    return {plan, nullptr, topologyState(plan, {}), u"orders <&> cluster"_s, QApplication::font()};
}

} // namespace

class TestDiagramExport : public QObject {
    Q_OBJECT

private slots:
    void svg_and_png_are_the_same_bytes_each_time()
    {
        const DiagramExportData exportData = createDiagramExportData(planWithManyNodes());
        QCOMPARE(renderExport(ExportFormat::Svg, exportData),
                 renderExport(ExportFormat::Svg, exportData));
        QCOMPARE(renderExport(ExportFormat::Png, exportData),
                 renderExport(ExportFormat::Png, exportData));
    }

    void no_text_overlaps_another_or_is_cut_off_data()
    {
        QTest::addColumn<QString>("language");
        for (const Language &language : languages())
            QTest::newRow(qPrintable(language.code)) << language.code;
    }
    void no_text_overlaps_another_or_is_cut_off()
    {
        QFETCH(const QString, language);
        const auto restoreEnglish = qScopeGuard([] { useLanguage(u"en"_s); });
        useLanguage(language);
        const TextMeasure actualFont = diagramTextMeasure(QApplication::font());
        for (const int nodeCount : {2, 7, 12, 40}) {
            for (const ClusterPlan &plan :
                 {test::ordinaryPlan(nodeCount), test::planWithAllMistakes(nodeCount),
                  withLongNames(test::planWithAllMistakes(nodeCount))}) {
                const ProductProfile *profile = profileById(plan.product);
                const TopologyState state = topologyState(plan, {});
                const DiagramHeading heading = diagramHeading(u"Orders"_s, plan, profile, state);
                // The layout of an SVG file is made without the font that will show it.
                for (const TextMeasure &measure : {actualFont, TextMeasure(estimateTextWidth)}) {
                    const TopologyDiagram page = withHeading(
                        layoutTopology(plan, profile, state, {measure}), heading, measure);
                    QCOMPARE(test::firstUnreadableText(page, actualFont), QString());
                }
            }
        }
    }

    void svg_is_well_formed()
    {
        QXmlStreamReader xml(
            renderExport(ExportFormat::Svg, createDiagramExportData(planWithManyNodes())));
        while (!xml.atEnd())
            xml.readNext();
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
    }

    void png_has_the_whole_drawing_at_double_size_on_white()
    {
        const QImage image = QImage::fromData(
            renderExport(ExportFormat::Png, createDiagramExportData(planWithManyNodes())));
        const QSizeF drawing = layoutTopology(planWithManyNodes(), nullptr, {},
                                              {diagramTextMeasure(QApplication::font())})
                                   .bounds.size();
        QCOMPARE_GT(image.width(), 2 * drawing.width());
        QCOMPARE_GT(image.height(), 2 * drawing.height());
        QCOMPARE(image.pixelColor(2, 2), QColor(Qt::white));
        bool hasNonWhitePixel = false;
        for (int x = 0; x < image.width() && !hasNonWhitePixel; ++x)
            hasNonWhitePixel = image.pixelColor(x, image.height() / 3) != QColor(Qt::white);
        QVERIFY(hasNonWhitePixel);
    }
};

const test::Registration<TestDiagramExport, QApplication> registration;

} // namespace das::tst_diagramexport

#include "tst_diagramexport.moc"
