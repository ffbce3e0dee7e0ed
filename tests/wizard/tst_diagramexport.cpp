#include "diagram/diagramexport.h"
#include "plan/sampleplan.h"
#include "support/testmain.h"

#include <QApplication>
#include <QImage>
#include <QTest>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace das::tst_diagramexport {

namespace {

constexpr int kNodeCount = 200;

ClusterPlan planWithManyNodes()
{
    const ClusterPlan sample = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    ClusterPlan plan = sample;
    plan.nodes.clear();
    for (int i = 0; i < kNodeCount; ++i) {
        NodePlan node = sample.nodes[i % sample.nodes.size()];
        node.id = u"node"_s + QString::number(i + 1);
        node.ip = u"10.20.0.%1"_s.arg(i + 1);
        node.database = u"DB"_s + QString::number(i + 1);
        plan.nodes.append(node);
    }
    plan.deploymentSync.autoCommitNodeId = u"node1"_s;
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

    void svg_is_well_formed()
    {
        QXmlStreamReader xml(
            renderExport(ExportFormat::Svg, createDiagramExportData(planWithManyNodes())));
        while (!xml.atEnd())
            xml.readNext();
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
    }

    void png_is_double_size_on_a_white_background()
    {
        const QImage image = QImage::fromData(
            renderExport(ExportFormat::Png, createDiagramExportData(planWithManyNodes())));
        QCOMPARE(image.size(), QSize(2246, 1588));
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
