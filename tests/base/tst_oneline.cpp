#include "base/support/oneline.h"

#include "support/testmain.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_oneline {

namespace {

/// Characters that can manipulate a terminal: escape, bell, the C1 control CSI, bidirectional
/// controls, the line and paragraph separators, delete and NUL.
const QString kControlCharacters =
    u"a\x1b[2J\a\u009b31m\u202eb\u2066\u2028\u2029\u200f\u061c\x7f"_s + QChar() + u"c"_s;

bool hasNoControlCharacters(const QString &text)
{
    return std::ranges::none_of(
        text, [](QChar c) { return isControlOrBidiCharacter(c) && c != u'\n' && c != u'\t'; });
}

} // namespace

class TestOneLine : public QObject {
    Q_OBJECT

private slots:
    void control_characters_are_replaced_in_a_line()
    {
        const QString line = oneLine(u"x\r\ny\t"_s + kControlCharacters);
        QVERIFY(hasNoControlCharacters(line));
        QVERIFY(!line.contains(u'\n'));
        QVERIFY(line.startsWith(u"x  y\ta [2J  31m b"_s));
        QCOMPARE(line.size(), kControlCharacters.size() + 5);
    }

    void harmless_unicode_is_kept()
    {
        const QString text = u"e\u0301 \u05d0\u05d1 \U0001F600 \u200d \u00a0 <b>&\\"_s;
        QCOMPARE(oneLine(text), text);
        QCOMPARE(terminalSafeText(text), text);
        QCOMPARE(terminalSafeJson(text.toUtf8()), text.toUtf8());
    }

    void multiline_text_keeps_line_breaks_and_tabs()
    {
        QCOMPARE(terminalSafeText(u"a\tb\r\nc\rd\n"_s), u"a\tb\r\nc\ufffdd\n"_s);
        QVERIFY(hasNoControlCharacters(terminalSafeText(kControlCharacters)));
    }

    void json_is_escaped_without_changing_its_values()
    {
        const QJsonObject object{{u"key\u202e"_s, kControlCharacters},
                                 {u"list"_s, QJsonArray{kControlCharacters, 1.5}}};
        const QByteArray safeJson = terminalSafeJson(QJsonDocument(object).toJson());
        QVERIFY(hasNoControlCharacters(QString::fromUtf8(safeJson)));
        QCOMPARE(QJsonDocument::fromJson(safeJson).object(), object);
    }
};

const test::Registration<TestOneLine> registration;

} // namespace das::tst_oneline

#include "tst_oneline.moc"
