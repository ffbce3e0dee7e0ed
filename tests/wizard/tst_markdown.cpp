#include "bundle/nodebundles.h"
#include "bundle/nodereadme.h"
#include "bundle/runbook.h"
#include "pack/packsource.h"
#include "profile/profilecatalog.h"
#include "rules/validate.h"
#include "support/hostilevalues.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QApplication>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBlock>
#include <QTextDocument>

using namespace Qt::StringLiterals;

namespace das::tst_markdown {

using test::HostileValue;
using test::kHarmlessValue;
using test::PlanTextField;

namespace {

/// Renders GitHub Markdown and returns its lines of text. Code blocks are omitted, because values
/// in them are quoted for the shell and so do not appear literally.
QStringList renderedLines(const QString &markdown)
{
    QTextDocument document;
    document.setMarkdown(markdown, QTextDocument::MarkdownDialectGitHub);
    QStringList lines;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        if (!block.blockFormat().hasProperty(QTextFormat::BlockCodeFence))
            lines.append(block.text());
    }
    return lines;
}

/// Returns the rendered runbook and the README of an analyzer node, or an empty list if the plan
/// has errors.
QStringList renderDocuments(const ClusterPlan &plan)
{
    const ProductProfile &profile = *profileById(kSamplePackProductId);
    for (const Issue &issue : validate(plan, &profile)) {
        if (issue.severity == Severity::Error)
            return {};
    }
    const NodePlan node = plan.nodesWith(Role::Analyzer).first();
    ChangeSet changes;
    changes.nodeId = node.id;
    for (const QString &jar :
         QStringList{plan.connection().driverJar} + plan.deploymentSync.clientJars)
        changes.files.append({u"lib/"_s + QFileInfo(jar).fileName(), {}, {}, 0644, true, true, {}});
    changes.notes.append(plan.spark.symbolicLink);
    return renderedLines(runbook(profile, plan, {changes})) +
           renderedLines(
               nodeReadme(profile, plan, node, changes, hostsFileLines(plan), std::nullopt));
}

} // namespace

class TestMarkdown : public QObject {
    Q_OBJECT

private slots:
    void hostile_value_is_rendered_literally_data()
    {
        QTest::addColumn<int>("field");
        for (qsizetype i = 0; i < test::planTextFields().size(); ++i)
            QTest::newRow(test::planTextFields()[i].where) << int(i);
    }
    void hostile_value_is_rendered_literally()
    {
        QFETCH(const int, field);
        const PlanTextField &planField = test::planTextFields()[field];
        const QTemporaryDir folder;
        const QStringList linesForHarmlessValue = renderDocuments(
            test::samplePlanWithFieldValue(planField, kHarmlessValue, folder.path()));
        for (const HostileValue &value : test::hostileValues()) {
            const ClusterPlan planWithHostileValue =
                test::samplePlanWithFieldValue(planField, value.value, folder.path());
            const QStringList actualLines = renderDocuments(planWithHostileValue);
            const bool isJarPath = QByteArrayView(planField.where).endsWith("Jar") ||
                                   QByteArrayView(planField.where).endsWith("Jars");
            // Skip the test value if the documents cannot contain all of it. An invalid plan
            // produces no documents. For a jar path, the documents show only the file name.
            if (actualLines.isEmpty() || (isJarPath && value.value.contains(u'/')))
                continue;
            QStringList expected = linesForHarmlessValue;
            expected.replaceInStrings(kHarmlessValue, value.value);
            QCOMPARE(actualLines.size(), expected.size());
            for (qsizetype i = 0; i < actualLines.size(); ++i)
                QCOMPARE(actualLines[i], expected[i]);
        }
    }

    void table_text_and_inline_code_are_rendered_literally()
    {
        int checkedCount = 0;
        for (const HostileValue &value : test::hostileValues()) {
            const QString text = value.value;
            if (text.trimmed() != text || !text.isValidUtf16() ||
                std::ranges::any_of(text, [](QChar c) { return !c.isPrint(); }))
                continue;
            const QString row = u"| a |\n| --- |\n| %1 |\n\nb %2\n"_s.arg(escapedMarkdown(text),
                                                                          markdownInlineCode(text));
            QCOMPARE(renderedLines(row).filter(QRegularExpression(u"."_s)).join(u'\n'),
                     u"a\n%1\nb %1"_s.arg(text));
            ++checkedCount;
        }
        QCOMPARE_GT(checkedCount, 25);
    }
};

const test::Registration<TestMarkdown, QApplication> registration;

} // namespace das::tst_markdown

#include "tst_markdown.moc"
