#include "base/document/planedit.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_sourcetext {

namespace {

Result<SourceText> decodeUtf8(const QByteArray &bytes)
{
    return SourceText::decode(bytes, "UTF-8"_ba, u"a/file"_s);
}

} // namespace

class TestSourceText : public QObject {
    Q_OBJECT

private slots:
    void decoding_preserves_the_bytes_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("encoding");
        QTest::addColumn<QString>("text");
        QTest::newRow("empty") << ""_ba
                               << "UTF-8"_ba << u""_s;
        QTest::newRow("utf-8") << "\xC3\xA9\xF0\x9F\x98\x80\n"_ba
                               << "utf-8"_ba << u"é😀\n"_s;
        QTest::newRow("utf-8 with byte order mark") << "\xEF\xBB\xBFx"_ba
                                                    << "UTF-8"_ba << u"x"_s;
        QTest::newRow("latin-1") << "\xE9\r\n"_ba
                                 << "ISO-8859-1"_ba << u"é\r\n"_s;
        QTest::newRow("latin-1 that looks like a byte order mark") << "\xEF\xBB\xBF"_ba
                                                                   << "ISO-8859-1"_ba << u"ï»¿"_s;
        QTest::newRow("big-endian utf-16 with byte order mark") << "\xFE\xFF\0x"_ba
                                                                << "UTF-16BE"_ba << u"x"_s;
        QTest::newRow("every kind of line end") << "1\r2\n3\r\n"_ba
                                                << "UTF-8"_ba << u"1\r2\n3\r\n"_s;
    }
    void decoding_preserves_the_bytes()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QByteArray, encoding);
        QFETCH(const QString, text);
        const Result<SourceText> source = SourceText::decode(bytes, encoding, u"a/file"_s);
        QVERIFY_OK(source);
        QCOMPARE(source->text().toString(), text);
        QCOMPARE(source->bytes(), bytes);
    }

    void undecodable_bytes_are_refused_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("encoding");
        QTest::addColumn<QString>("error");
        QTest::newRow("half a character") << "a\xC3"_ba
                                          << "UTF-8"_ba << u"not valid UTF-8"_s;
        QTest::newRow("latin-1 as utf-8") << "\xE9t"_ba
                                          << "UTF-8"_ba << u"not valid UTF-8"_s;
        QTest::newRow("overlong form") << "\xC0\xAF"_ba
                                       << "UTF-8"_ba << u"not valid UTF-8"_s;
        QTest::newRow("unknown encoding") << "a"_ba
                                          << "UTF-9"_ba << u"UTF-9 is not supported"_s;
    }
    void undecodable_bytes_are_refused()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QByteArray, encoding);
        QFETCH(const QString, error);
        QVERIFY_ERROR(SourceText::decode(bytes, encoding, u"a/file"_s), error);
    }

    void most_common_line_ending_is_used()
    {
        QCOMPARE(decodeUtf8("1\r\n2\r\n3\n")->newline(), u"\r\n"_s);
        QCOMPARE(decodeUtf8("1\r\n2\n3\n")->newline(), u"\n"_s);
        QCOMPARE(decodeUtf8("1")->newline(), u"\n"_s);
    }

    void lines_are_counted_from_1()
    {
        const Result<SourceText> source = decodeUtf8("1\r\n2\n3");
        QCOMPARE(source->lineAt(0), 1);
        QCOMPARE(source->lineAt(2), 1);
        QCOMPARE(source->lineAt(3), 2);
        QCOMPARE(source->lineAt(5), 3);
        QCOMPARE(source->lineAt(99), 3);
    }

    void characters_outside_the_file_encoding_are_refused()
    {
        const Result<SourceText> latin1Source = SourceText::decode("a", "ISO-8859-1", u"a/file"_s);
        QVERIFY(latin1Source->canEncode(u"é"));
        QVERIFY(!latin1Source->canEncode(u"€"));
        QVERIFY(!latin1Source->canEncode(u"😀"));
        QVERIFY(decodeUtf8("a")->canEncode(u"€😀"));
        QVERIFY(!decodeUtf8("a")->canEncode(QString(QChar(0xD800))));
        QVERIFY_ERROR(latin1Source->withEdits({{{0, 1}, u"€"_s}}),
                      u"does not support a character"_s);
    }

    void edits_can_be_given_in_any_order()
    {
        const Result<SourceText> edited = decodeUtf8("0123456")->withEdits(
            {{{5, 7}, u"f"_s}, {{2, 2}, u"a"_s}, {{2, 3}, u"c"_s}, {{2, 2}, u"b"_s}, {{0, 1}, {}}});
        QVERIFY_OK(edited);
        QCOMPARE(edited->bytes(), "1abc34f"_ba);
    }

    void overlapping_or_invalid_spans_are_refused_data()
    {
        QTest::addColumn<qsizetype>("begin");
        QTest::addColumn<qsizetype>("end");
        QTest::newRow("overlap") << qsizetype(1) << qsizetype(3);
        QTest::newRow("inside") << qsizetype(3) << qsizetype(3);
        QTest::newRow("past the end") << qsizetype(6) << qsizetype(8);
        QTest::newRow("before the start") << qsizetype(-1) << qsizetype(0);
        QTest::newRow("end before start") << qsizetype(6) << qsizetype(5);
    }
    void overlapping_or_invalid_spans_are_refused()
    {
        QFETCH(const qsizetype, begin);
        QFETCH(const qsizetype, end);
        QVERIFY_ERROR(decodeUtf8("0123456")->withEdits({{{2, 4}, u"x"_s}, {{begin, end}, u"y"_s}}),
                      u"overlap"_s);
    }

    void declaration_decides_the_encoding_of_xml_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("text");
        QTest::newRow("single quotes")
            << "<?xml version='1.0' encoding='iso-8859-1'?>\n<a>\xE9</a>"_ba << u">é<"_s;
        QTest::newRow("no declared encoding means UTF-8")
            << "<?xml version='1.0'?>\n<a>\xC3\xA9</a>"_ba << u">é<"_s;
        QTest::newRow("only the declaration counts")
            << "<a encoding='ISO-8859-1'>\xC3\xA9</a>"_ba << u">é<"_s;
    }
    void declaration_decides_the_encoding_of_xml()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, text);
        const Result<SourceText> source = decodeDocument(DocumentKind::Xml, bytes, u"a/file"_s);
        QVERIFY_OK(source);
        QVERIFY(source->text().contains(text));
        QCOMPARE(source->bytes(), bytes);
    }

    void nesting_is_limited_to_200_levels()
    {
        const QByteArray deeplyNestedXml = "<a>"_ba.repeated(200) + "</a>"_ba.repeated(200);
        QVERIFY_OK(decodeDocument(DocumentKind::Xml, deeplyNestedXml, u"a/file"_s));
        QVERIFY_ERROR(
            decodeDocument(DocumentKind::Xml, "<a>" + deeplyNestedXml + "</a>", u"a/file"_s),
            u"200 levels"_s);
    }

    void escaped_value_is_safe_in_text_and_attribute()
    {
        QCOMPARE(escapedForXmlFragment(u"a<b>&\"'\n]]>"_s), u"a&lt;b>&amp;&quot;'&#10;]]&gt;"_s);
    }
};

const test::Registration<TestSourceText> registration;

} // namespace das::tst_sourcetext

#include "tst_sourcetext.moc"
