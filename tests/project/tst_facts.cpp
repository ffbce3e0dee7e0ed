#include "base/profile/productfacts.h"
#include "setup/rules/validate.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_facts {

namespace {

/// Returns the content of every text file in the repository by its relative path.
QMap<QString, QString> repositoryTextsByPath()
{
    QMap<QString, QString> texts;
    const QDir repositoryRoot(test::projectRootFolder());
    QStringList files = repositoryRoot.entryList(QDir::Files);
    for (const QString &folder : repositoryRoot.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        QDirIterator iterator(repositoryRoot.filePath(folder), QDir::Files,
                              QDirIterator::Subdirectories);
        while (folder != "build"_L1 && iterator.hasNext())
            files.append(repositoryRoot.relativeFilePath(iterator.next()));
    }
    for (const QString &path : std::as_const(files)) {
        QFile file(repositoryRoot.filePath(path));
        if (file.open(QIODevice::ReadOnly))
            if (const QByteArray bytes = file.readAll(); !bytes.contains('\0'))
                texts.insert(path, QString::fromUtf8(bytes));
    }
    return texts;
}

/// Returns the names of the documented product facts that `text` cites, as in "(facts: clustering,
/// members; ports, port list)". A citation may span several comment lines.
QStringList citedFactNames(QString text)
{
    static const QRegularExpression commentLineBreak(u"\\s*\\n\\s*(///<|///|//|#|\\*)?\\s*"_s);
    static const QRegularExpression citationPattern(u"\\(facts: ([^()]+)\\)"_s);
    QStringList names;
    if (!text.contains("(facts:"_L1))
        return names;
    text.replace(commentLineBreak, u" "_s);
    for (const QRegularExpressionMatch &match : citationPattern.globalMatch(text))
        names.append(match.captured(1).split(u"; "_s));
    return names;
}

} // namespace

class TestFacts : public QObject {
    Q_OBJECT

private slots:
    void each_fact_has_a_unique_name_and_a_source()
    {
        static const QRegularExpression source(u"(^|\\s)(Read|Run|Reported): \\S"_s);
        QSet<QString> names;
        for (const ProductFact &fact : productFacts()) {
            QVERIFY2(!names.contains(fact.name), qPrintable(fact.name));
            names.insert(fact.name);
            const QString lastParagraph = fact.text.section(u"\n\n"_s, -1);
            QVERIFY2(source.match(lastParagraph).hasMatch(), qPrintable(fact.name));
        }
        QVERIFY(names.size() > 50);
    }

    void each_validation_rule_is_documented()
    {
        for (const QString &id : ruleIds())
            QVERIFY2(documentationForRule(id) != nullptr, qPrintable(id));
        QCOMPARE(documentationForRule(u"cluster.receiver.too-many"_s)->title, u"Two receivers"_s);
        QCOMPARE(documentationForRule(u"cluster.receiver"_s), nullptr);
    }

    void each_citation_refers_to_a_documented_product_fact()
    {
        qsizetype count = 0;
        for (const auto &[path, text] : repositoryTextsByPath().asKeyValueRange()) {
            for (const QString &name : citedFactNames(text)) {
                QVERIFY2(findProductFact(name) != nullptr, qPrintable(path + u": "_s + name));
                ++count;
            }
        }
        QVERIFY(count > 200);
    }
};

const test::Registration<TestFacts> registration;

} // namespace das::tst_facts

#include "tst_facts.moc"
