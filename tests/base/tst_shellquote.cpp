#include "base/support/shellquote.h"

#include "support/testmain.h"

#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_shellquote {

class TestShellQuote : public QObject {
    Q_OBJECT

private slots:
    void plain_words_are_not_quoted()
    {
        for (const QString &word : {u"/home/das_1/wso2das-3.0.0"_s, u"10.0.0.1:4000"_s, u"a,b"_s})
            QCOMPARE(shellQuoted(word), word);
    }

    void quoted_text_round_trips_through_the_shell_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("empty") << QString();
        QTest::newRow("blank") << u"a  b"_s;
        QTest::newRow("single quotes") << u"it's '' quoted'"_s;
        QTest::newRow("double quotes") << u"a\"b"_s;
        QTest::newRow("variables and commands") << u"$HOME `id` $(id) \\ !"_s;
        QTest::newRow("home folder") << u"~root"_s;
        QTest::newRow("patterns") << u"*?[a]{b,c}"_s;
        QTest::newRow("comment") << u"#x;y&z|<>"_s;
        QTest::newRow("line break") << u"a\nb"_s;
        QTest::newRow("beyond ASCII") << u"größe"_s;
    }
    void quoted_text_round_trips_through_the_shell()
    {
        QFETCH(QString, text);
        QProcess shell;
        shell.start(u"sh"_s, {u"-c"_s, u"printf %s "_s + shellQuoted(text)});
        QVERIFY(shell.waitForFinished());
        QCOMPARE(QString::fromUtf8(shell.readAllStandardOutput()), text);
    }
};

const test::Registration<TestShellQuote> registration;

} // namespace das::tst_shellquote

#include "tst_shellquote.moc"
