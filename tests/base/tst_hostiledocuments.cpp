#include "base/document/planedit.h"
#include "base/profile/profilereader.h"
#include "support/resultmacros.h"
#include "support/sanitizers.h"
#include "support/testmain.h"

#include <QStringConverter>
#include <QTemporaryDir>
#include <QTest>

#include <sys/resource.h>
#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace das::tst_hostiledocuments {

namespace {

const QString kDocumentPath = u"pack/conf/carbon.xml"_s;
constexpr qsizetype kMegabyte = 1024 * 1024;

QByteArray xmlWithDtdSubset(const QByteArray &declarations, const QByteArray &text = "&e9;")
{
    return "<?xml version=\"1.0\"?>\n<!-- ]> [ -->\n<!DOCTYPE a [" + declarations + "]>\n<a><c>" +
           text + "</c></a>";
}

QByteArray billionLaughsEntities(const QByteArray &kind, const QByteArray &referencePrefix)
{
    QByteArray declarations = "<!ENTITY " + kind + "e0 \"ha\">";
    for (int i = 1; i < 10; ++i)
        declarations += "<!ENTITY " + kind + 'e' + QByteArray::number(i) + " \"" +
                        (referencePrefix + 'e' + QByteArray::number(i - 1) + ';').repeated(10) +
                        "\">";
    return declarations;
}

QByteArray encodeText(const QString &text, QStringConverter::Encoding encoding,
                      bool withByteOrderMark)
{
    QStringEncoder encoder(encoding, withByteOrderMark ? QStringConverter::Flag::WriteBom
                                                       : QStringConverter::Flag::Default);
    return encoder(text);
}

EditOp makeSetElementEdit()
{
    EditOp op;
    op.verb = EditVerb::Set;
    op.id = u"id"_s;
    op.location = u"/a/c"_s;
    op.value = u"new"_s;
    return op;
}

long peakMemoryKiB()
{
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    return usage.ru_maxrss;
}

} // namespace

/// Tests the parsers with malicious or broken configuration files.
class TestHostileDocuments : public QObject {
    Q_OBJECT

private slots:
    void hostile_xml_is_refused_with_file_name_and_reason_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("reason");
        const auto addRow = [](const char *name, const QByteArray &bytes, const QString &reason) {
            QTest::newRow(name) << bytes << reason;
        };
        const QString dtdSubsetError = u":3: contains an internal DTD subset"_s;
        addRow("billion laughs", xmlWithDtdSubset(billionLaughsEntities({}, "&")), dtdSubsetError);
        addRow("billion laughs with parameter entities",
               xmlWithDtdSubset(billionLaughsEntities("% ", "%") + "%e9;"), dtdSubsetError);
        addRow("many references to one long entity",
               xmlWithDtdSubset("<!ENTITY e9 '" + QByteArray(1000, 'x') + "'>",
                                QByteArray("&e9;").repeated(99'999)),
               dtdSubsetError);
        addRow("entity expansion in a default attribute value",
               xmlWithDtdSubset("<!ENTITY e '" + QByteArray(4000, 'x') + "'><!ATTLIST a b CDATA '" +
                                QByteArray("&e;").repeated(200'000) + "'>"),
               dtdSubsetError);
        addRow("very many default values", xmlWithDtdSubset([] {
                   QByteArray list;
                   for (int i = 0; i < 30'000; ++i)
                       list += "<!ATTLIST a a" + QByteArray::number(i) + " CDATA 'x'>";
                   return list;
               }()),
               dtdSubsetError);
        addRow("external entity", xmlWithDtdSubset("<!ENTITY e9 SYSTEM 'file:///etc/passwd'>"),
               dtdSubsetError);
        addRow("external parameter entity",
               xmlWithDtdSubset("<!ENTITY % p SYSTEM 'http://127.0.0.1:9/x'> %p;"), dtdSubsetError);
        addRow("quoted > before the subset",
               "<!DOCTYPE a SYSTEM \">\" [<!ENTITY e 'x'>]><a>&e;</a>",
               u":1: contains an internal DTD subset"_s);
        addRow("entity of an external document type",
               "<!DOCTYPE a SYSTEM 'file:///etc/passwd'>\n<a><c>&passwd;</c></a>",
               u":2: is not well-formed XML: unknown entity"_s);
        addRow("too deeply nested", QByteArray("<b>").repeated(300'000),
               u":1: contains more than 200 levels"_s);
        addRow(
            "too many attributes",
            [] {
                QByteArray tag = "<a>\n<c";
                for (int i = 0; i < 60'000; ++i)
                    tag += " a" + QByteArray::number(i) + "='>'";
                return tag + "/></a>";
            }(),
            u":2: contains a tag with more than 1000 attributes, which is not supported"_s);
        const QByteArray hugeText(100 * kMegabyte, 'x');
        const QString tooLongError = u": is too long; the limit is 1 MB"_s;
        addRow("long attribute", "<a><c d='" + hugeText + "'/></a>", tooLongError);
        addRow("long text", "<a><c>" + hugeText + "</c></a>", tooLongError);
        addRow("long comment", "<a><!--" + hugeText + "--></a>", tooLongError);
        addRow("long name", '<' + hugeText + "/>", tooLongError);
        addRow("NUL in a text", QByteArray("<a><c>x\0y</c></a>", 17), u"is not well-formed XML"_s);
        addRow("NUL in an attribute", QByteArray("<a><c d='x\0y'/></a>", 19),
               u"is not well-formed XML"_s);
        addRow("NUL after the root element", QByteArray("<a/>\0", 5), u"is not well-formed XML"_s);
        addRow("NUL as a reference", "<a>&#0;</a>", u"is not well-formed XML"_s);
        addRow("lone surrogate as a reference", "<a>&#xD800;</a>", u"is not well-formed XML"_s);
        addRow("beyond Unicode as a reference", "<a>&#x110000;</a>", u"is not well-formed XML"_s);
        const QString invalidUtf8Error = u"is not valid UTF-8"_s;
        addRow("Latin 1 without a declaration", "<a><c>\xe9</c></a>", invalidUtf8Error);
        addRow("Latin 1 declared as UTF-8", "<?xml version='1.0' encoding='UTF-8'?><a>\xe9</a>",
               invalidUtf8Error);
        addRow("lone surrogate in UTF-8", "<a>\xed\xa0\x80</a>", invalidUtf8Error);
        addRow("overlong NUL", "<a>\xc0\x80</a>", invalidUtf8Error);
        addRow("half a character at the end", "<a/>\xe2\x82", invalidUtf8Error);
        addRow("UTF-8 declared as UTF-16", "<?xml version='1.0' encoding='UTF-16'?><a/>",
               u"is not valid UTF-16"_s);
        addRow("unknown encoding", "<?xml version='1.0' encoding='UTF-9'?><a/>",
               u"the encoding UTF-9 is not supported"_s);
        addRow("empty encoding", "<?xml version='1.0' encoding=''?><a/>", {});
        addRow("UTF-16 without a byte order mark",
               encodeText(u"<a><c>x</c></a>"_s, QStringConverter::Utf16LE, false), {});
        addRow("UTF-16 that ends within a character", QByteArray("\xff\xfe<\0a\0/\0>", 9), {});
        addRow("empty", {}, u"is not well-formed XML"_s);
        addRow("binary",
               QByteArray("\x7f"
                          "ELF\2\1\1",
                          7) +
                   QByteArray(1000, '\0'),
               {});
    }
    void hostile_xml_is_refused_with_file_name_and_reason()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, reason);
        [[maybe_unused]] const long before = peakMemoryKiB();
        const Result<SourceText> source = decodeDocument(DocumentKind::Xml, bytes, kDocumentPath);
        QVERIFY_ERROR(source, kDocumentPath);
        QVERIFY_ERROR(source, reason);
        QVERIFY2(source.error().text().size() < 300, "the reason repeats what the file holds");
#if !DAS_HAS_SANITIZER
        // Memory use must stay below 64 MB. Expanding the hostile input would take gigabytes.
        QCOMPARE_LT(peakMemoryKiB() - before, 64 * 1024);
#endif
    }

    void external_document_type_is_never_opened()
    {
        const QTemporaryDir folder;
        const QString pipe = folder.filePath(u"a.dtd"_s);
        // Opening this named pipe would block forever.
        QCOMPARE(::mkfifo(qPrintable(pipe), 0600), 0);
        const QByteArray bytes = "<!-- [ --><!DOCTYPE a PUBLIC \"-//x\" \"" + pipe.toUtf8() +
                                 "\">\n<?xml-stylesheet href=\"" + pipe.toUtf8() +
                                 "\"?>\n<a xmlns:xi='http://www.w3.org/2001/XInclude'><xi:include "
                                 "href=\"" +
                                 pipe.toUtf8() + "\"/><c>old</c></a>\n";
        const Result<SourceText> source = decodeDocument(DocumentKind::Xml, bytes, kDocumentPath);
        QVERIFY_OK(source);
        const Result<QList<TextEdit>> edits =
            planEdit(DocumentKind::Xml, *source, makeSetElementEdit());
        QVERIFY_OK(edits);
        const Result<SourceText> edited = source->withEdits(*edits);
        QVERIFY_OK(edited);
        QCOMPARE(edited->bytes(), QByteArray(bytes).replace("old", "new"));
    }

    void profile_with_entity_declarations_is_refused_data()
    {
        QTest::addColumn<QByteArray>("declarations");
        QTest::newRow("billion laughs") << billionLaughsEntities({}, "&");
        QTest::newRow("external") << QByteArray("<!ENTITY e9 SYSTEM 'file:///etc/passwd'>");
        QTest::newRow("undeclared") << QByteArray();
    }
    void profile_with_entity_declarations_is_refused()
    {
        QFETCH(const QByteArray, declarations);
        const auto rejectIncludedFile = [](const QString &name) -> Result<QByteArray> {
            return fail(name);
        };
        QVERIFY_ERROR(
            readProfile("<!DOCTYPE profile [" + declarations + "]>\n<profile id='x' title='&e9;'/>",
                        u"x.xml"_s, rejectIncludedFile),
            u"x.xml:2: "_s);
    }

    void unusual_but_valid_xml_keeps_its_bytes_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        const QString text = u"<a>\r\n<c>old</c><d e=\"\u202e\u0301\U0001F600\"/></a>"_s;
        for (const auto encoding :
             {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE,
              QStringConverter::Utf32LE, QStringConverter::Utf32BE})
            QTest::addRow("%s with a byte order mark", QStringConverter::nameForEncoding(encoding))
                << encodeText(text, encoding, true);
        QTest::newRow("UTF-16 with a lone surrogate")
            << QByteArray("\xff\xfe") +
                   encodeText(u"<a><c>old</c>"_s, QStringConverter::Utf16LE, false) +
                   QByteArray("\0\xd8", 2) +
                   encodeText(u"</a>"_s, QStringConverter::Utf16LE, false);
        QTest::newRow("UTF-8") << text.toUtf8();
        QTest::newRow("Latin 1") << QByteArray(
            "<?xml version='1.0' encoding='ISO-8859-1'?><a><c>old</c>\xe9\xff</a>");
        QTest::newRow("attribute of almost one megabyte")
            << "<a d=\"" + QByteArray(kMegabyte - 1000, '>') + "\"><c>old</c></a>";
        QTest::newRow("attributes, in a comment and in a CDATA section")
            << "<a><!-- <x" + QByteArray(" y='z'").repeated(2000) + "> --><![CDATA[<x" +
                   QByteArray(" y='z'").repeated(2000) + ">]]><c>old</c></a>";
        QTest::newRow("a thousand attributes") << [] {
            QByteArray tag = "<a";
            for (int i = 0; i < 1000; ++i)
                tag += " a" + QByteArray::number(i) + "=\"'\"";
            return tag + "><c>old</c></a>";
        }();
    }
    void unusual_but_valid_xml_keeps_its_bytes()
    {
        QFETCH(const QByteArray, bytes);
        const Result<SourceText> source = decodeDocument(DocumentKind::Xml, bytes, kDocumentPath);
        QVERIFY_OK(source);
        QCOMPARE(source->bytes(), bytes);
        const Result<QList<TextEdit>> edits =
            planEdit(DocumentKind::Xml, *source, makeSetElementEdit());
        QVERIFY_OK(edits);
        QCOMPARE(edits->size(), 1);
        const Result<SourceText> edited = source->withEdits(*edits);
        QVERIFY_OK(edited);
        QCOMPARE(*currentValue(DocumentKind::Xml, *edited, makeSetElementEdit()), u"new"_s);
        QCOMPARE(edited->bytes().size(), bytes.size());
    }

    void long_text_takes_linear_time_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QByteArray>("piece");
        for (const char *piece : {"a\\\n", "a=b\n", "\\", "#\n", "'", "\"a ", "$(", "`",
                                  "a\\\n\\\n", " ", "<<E\n", "{\n"}) {
            QTest::addRow("properties %s", QByteArray(piece).toPercentEncoding().constData())
                << int(DocumentKind::Properties) << QByteArray(piece);
            QTest::addRow("shell %s", QByteArray(piece).toPercentEncoding().constData())
                << int(DocumentKind::Shell) << QByteArray(piece);
        }
        for (const char *piece :
             {"<b/>", "<!--b-->", "<!-- <c>x</c> -->", "<?b?>", "&lt;", "]]", "<b>x</b>\n"})
            QTest::addRow("XML %s", QByteArray(piece).toPercentEncoding().constData())
                << int(DocumentKind::Xml) << QByteArray(piece);
    }
    void long_text_takes_linear_time()
    {
        QFETCH(const int, kind);
        QFETCH(const QByteArray, piece);
        QByteArray bytes = piece.repeated((kMegabyte - 100) / piece.size());
        const auto document = DocumentKind(kind);
        EditOp op = makeSetElementEdit();
        if (document == DocumentKind::Xml)
            bytes = "<a>" + bytes + "<c>old</c></a>";
        else
            op.location = document == DocumentKind::Shell ? u"-Dkey"_s : u"key"_s;
        if (document == DocumentKind::Shell)
            op.verb = EditVerb::JavaOption;
        // An error is acceptable here. The test only requires that the call returns in time.
        if (const Result<SourceText> source = decodeDocument(document, bytes, kDocumentPath))
            static_cast<void>(planEdit(document, *source, op));
    }
};

const test::Registration<TestHostileDocuments> registration;

} // namespace das::tst_hostiledocuments

#include "tst_hostiledocuments.moc"
