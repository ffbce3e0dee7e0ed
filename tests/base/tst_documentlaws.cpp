#include "base/document/planedit.h"
#include "base/document/xmlindex.h"
#include "base/support/fileio.h"
#include "support/editlaws.h"
#include "support/exhaustive.h"
#include "support/resultmacros.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QTest>
#include <QXmlStreamReader>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_documentlaws {

namespace {

/// A value with characters that need escaping in each file format.
const QString kNewValue = u"n€w <&\"'> \\ value"_s;

QStringList originalFiles(const QStringList &patterns)
{
    QStringList paths;
    QDirIterator files(test::unpackedPacksFolder(), patterns, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext())
        paths.append(files.next());
    return paths;
}

/// The approximate number of XML locations that are tested in each file. Testing all of them would
/// take a minute.
const qsizetype kTestedLocationsPerFile = test::isExhaustiveRun() ? 40 : 10;

/// Lists every element, attribute and comment with its text, as read by an independent XML parser
/// that honours the declared encoding.
QStringList parsedXmlValues(const QByteArray &bytes)
{
    QXmlStreamReader reader(bytes);
    reader.setNamespaceProcessing(false);
    QStringList parsedValues;
    QList<qsizetype> openElementIndexes;
    while (!reader.atEnd()) {
        reader.readNext();
        if (reader.isStartElement()) {
            openElementIndexes.append(parsedValues.size());
            parsedValues += reader.qualifiedName().toString() + u": "_s;
            for (const QXmlStreamAttribute &attribute : reader.attributes())
                parsedValues += u"@%1: %2"_s.arg(attribute.qualifiedName(), attribute.value());
        } else if (reader.isEndElement()) {
            openElementIndexes.removeLast();
        } else if (reader.isCharacters() && !openElementIndexes.isEmpty()) {
            parsedValues[openElementIndexes.last()] += reader.text();
        } else if (reader.isComment()) {
            parsedValues += u"comment: "_s + reader.text().toString();
        }
    }
    return reader.hasError() ? QStringList(reader.errorString()) : parsedValues;
}

/// Tests the edit operation `op` twice. With the value that the file already has, it must change
/// nothing. With kNewValue, it must pass test::applyAndVerifyEdit(). Returns the edited text, or an
/// error that describes the failed check.
Result<SourceText> applyAndVerifyEdit(DocumentKind kind, const SourceText &source, EditOp op)
{
    const Result<QString> originalValue = currentValue(kind, source, op);
    if (!originalValue)
        return std::unexpected(originalValue.error());
    op.value = *originalValue;
    const Result<QList<TextEdit>> noOpEdits = planEdit(kind, source, op);
    if (!noOpEdits)
        return std::unexpected(noOpEdits.error());
    if (!noOpEdits->isEmpty())
        return fail(u"the present value is set again: "_s + op.location);
    op.value = kNewValue;
    const test::EditVerification verification = test::applyAndVerifyEdit(kind, source, op);
    if (!verification.violatedInvariant.isEmpty())
        return fail(verification.violatedInvariant + u": "_s + op.location);
    return verification.edited;
}

/// Returns the number of entries that differ, or -1 if the lists have different sizes.
qsizetype countDifferences(const QStringList &before, const QStringList &after)
{
    if (before.size() != after.size())
        return -1;
    qsizetype count = 0;
    for (qsizetype i = 0; i < before.size(); ++i)
        count += before[i] != after[i] ? 1 : 0;
    return count;
}

QStringList splitLines(const SourceText &source)
{
    return source.text().toString().split(u'\n');
}

EditOp makeSetValueEdit(const QString &location)
{
    EditOp op;
    op.id = u"law"_s;
    op.location = location;
    return op;
}

} // namespace

class TestDocumentLaws : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { DAS_NEEDS_PRODUCT_PACKS(); }

    void xml_values_can_be_set()
    {
        qsizetype locationCount = 0;
        for (const QString &path : originalFiles({u"*.xml"_s})) {
            const Result<QByteArray> bytes = readFile(path);
            QVERIFY_OK(bytes);
            const Result<SourceText> source = decodeDocument(DocumentKind::Xml, *bytes, path);
            QVERIFY_OK(source);
            QCOMPARE(source->bytes(), *bytes);
            const QStringList parsedValues = parsedXmlValues(*bytes);
            const Result<XmlIndex> index = XmlIndex::build(*source);
            QVERIFY_OK(index);
            QStringList xmlPaths;
            for (int id = 0; id < index->elements().size(); ++id) {
                XmlPath location = test::xmlPathToElement(*index, id);
                if (index->find(location).size() != 1)
                    continue;
                if (index->element(id).children.isEmpty())
                    xmlPaths += location.text();
                for (const XmlAttribute &attribute : index->element(id).attributes) {
                    location.attribute = attribute.name;
                    xmlPaths += location.text();
                }
            }
            locationCount += xmlPaths.size();
            const qsizetype step =
                std::max(qsizetype(1), xmlPaths.size() / kTestedLocationsPerFile);
            for (qsizetype i = 0; i < xmlPaths.size(); i += step) {
                const QString &location = xmlPaths[i];
                const Result<SourceText> edited =
                    applyAndVerifyEdit(DocumentKind::Xml, *source, makeSetValueEdit(location));
                QVERIFY_OK(edited);
                QVERIFY2(countDifferences(parsedValues, parsedXmlValues(edited->bytes())) == 1,
                         qPrintable(path + u": "_s + location));
            }
        }
        QCOMPARE_GT(locationCount, 3000);
    }

    void properties_can_be_set()
    {
        int testedKeyCount = 0;
        for (const QString &path : originalFiles({u"*.properties"_s, u"spark-defaults.conf"_s})) {
            const Result<QByteArray> bytes = readFile(path);
            QVERIFY_OK(bytes);
            const Result<SourceText> source =
                decodeDocument(DocumentKind::Properties, *bytes, path);
            QVERIFY_OK(source);
            QCOMPARE(source->bytes(), *bytes);
            for (const QString &line : splitLines(*source)) {
                const QString key = line.trimmed().section(QRegularExpression(u"[ \t=:]"_s), 0, 0);
                if (key.isEmpty() || key.startsWith(u'#') || key.contains(u'\\') ||
                    key.startsWith(u'!'))
                    continue;
                const EditOp op = makeSetValueEdit(key);
                if (const Result<QString> value =
                        currentValue(DocumentKind::Properties, *source, op);
                    !value || value->isEmpty() || line.endsWith(u'\\'))
                    continue;
                const Result<SourceText> edited =
                    applyAndVerifyEdit(DocumentKind::Properties, *source, op);
                if (!edited && edited.error().message.contains("several times"_L1))
                    continue;
                QVERIFY_OK(edited);
                QVERIFY2(countDifferences(splitLines(*source), splitLines(*edited)) == 1,
                         qPrintable(path + u": "_s + key));
                ++testedKeyCount;
            }
        }
        QCOMPARE_GT(testedKeyCount, 300);
    }

    void uncommenting_changes_one_line_and_yields_the_value_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("at");
        QTest::addColumn<QString>("value");
        QTest::newRow("host name") << u"carbon.xml"_s << u"/Server/HostName"_s << u"das1"_s;
        QTest::newRow("management host name")
            << u"carbon.xml"_s << u"/Server/MgtHostName"_s << u"mgt1"_s;
        QTest::newRow("symbolic link")
            << u"spark-defaults.conf"_s << u"carbon.das.symbolic.link"_s << u"/opt/das"_s;
    }
    void uncommenting_changes_one_line_and_yields_the_value()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, at);
        QFETCH(const QString, value);
        const DocumentKind kind =
            name.endsWith(u".xml"_s) ? DocumentKind::Xml : DocumentKind::Properties;
        EditOp op = makeSetValueEdit(at);
        op.verb = EditVerb::Uncomment;
        op.value = value;
        QDirIterator files(test::unpackedPacksFolder(), {name}, QDir::Files,
                           QDirIterator::Subdirectories);
        QVERIFY(files.hasNext());
        while (files.hasNext()) {
            const QString path = files.next();
            const Result<SourceText> source = decodeDocument(kind, *readFile(path), path);
            QVERIFY_OK(source);
            const Result<QList<TextEdit>> edits = planEdit(kind, *source, op);
            QVERIFY_OK(edits);
            const Result<SourceText> edited = source->withEdits(*edits);
            QCOMPARE(countDifferences(splitLines(*source), splitLines(*edited)), 1);
            QCOMPARE(*currentValue(kind, *edited, op), value);
        }
    }

    void huge_attribute_takes_linear_time_data()
    {
        QTest::addColumn<QString>("text");
        const QString hugeValue(20'000'000, u'>');
        QTest::newRow("attribute") << u"<a><b x=\""_s + hugeValue + u"\"/><c>1</c></a>"_s;
        QTest::newRow("comment") << u"<a><!--"_s + hugeValue + u"--><c>1</c></a>"_s;
        QTest::newRow("comments") << u"<a>"_s + u"<!--b-->"_s.repeated(100'000) + u"<c>1</c></a>"_s;
        QTest::newRow("elements") << u"<a>"_s + u"<b/>"_s.repeated(200'000) + u"<c>1</c></a>"_s;
    }
    /// The test measures no time. Its inputs are so large that an algorithm with quadratic running
    /// time would exceed the test's timeout.
    void huge_attribute_takes_linear_time()
    {
        QFETCH(const QString, text);
        const Result<SourceText> source = SourceText::decode(text.toUtf8(), "UTF-8", u"a/file"_s);
        EditOp op = makeSetValueEdit(u"/a/c"_s);
        op.value = u"2"_s;
        const Result<QList<TextEdit>> edits = planEdit(DocumentKind::Xml, *source, op);
        QVERIFY_OK(edits);
        QCOMPARE(edits->size(), 1);
    }
};

const test::Registration<TestDocumentLaws> registration;

} // namespace das::tst_documentlaws

#include "tst_documentlaws.moc"
