#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/output/bundle.h"
#include "support/hostilevalues.h"
#include "support/testmain.h"

#include <QApplication>
#include <QTest>
#include <QTextBlock>
#include <QTextDocument>

using namespace Qt::StringLiterals;

namespace das::tst_markdown {

/// Tests clients.md with Qt's parser for Markdown.
class TestMarkdown : public QObject {
    Q_OBJECT

private slots:
    void hostile_value_is_rendered_literally()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        int checkedCount = 0;
        for (const test::HostileValue &value : test::hostileValues()) {
            const QString text = value.value;
            if (text.trimmed() != text || !text.isValidUtf16() ||
                std::ranges::any_of(text, [](QChar c) { return !c.isPrint(); }))
                continue;
            plan.name = text + u" cluster"_s;
            QTextDocument document;
            document.setMarkdown(
                QString::fromUtf8(clientsDocument(*profileById(plan.product), plan)),
                QTextDocument::MarkdownDialectGitHub);
            QCOMPARE(document.begin().text(), u"Clients of "_s + plan.name);
            ++checkedCount;
        }
        QCOMPARE_GT(checkedCount, 25);
    }
};

const test::Registration<TestMarkdown, QApplication> registration;

} // namespace das::tst_markdown

#include "tst_markdown.moc"
