#include "diagram/diagramexport.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"

#include <QApplication>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

/// The report on paper.
class TestReportExport : public QObject {
    Q_OBJECT

private slots:
    void seven_nodes_take_one_page_of_vectors()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        const DiagramSheet sheet{plan,
                                 profileById(plan.product),
                                 {u"orders <&> cluster"_s, u"23 December 2026"_s, {}, {}},
                                 QApplication::font()};
        const QByteArray pdf = exported(ExportFormat::PdfReport, sheet);
        QVERIFY(pdf.contains("%%EOF"));
        QCOMPARE(pdf.count("/Type /Page\n"), 1);
        QVERIFY(!pdf.contains("/Subtype /Image"));
    }
};

} // namespace das

QTEST_MAIN(das::TestReportExport)
#include "tst_reportexport.moc"
