#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "cli/operate/commands.h"
#include "operate/status/servicestate.h"
#include "support/clirun.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QTest>

namespace das::tst_explain {

namespace {

/// Returns the first group of each match of `pattern` in the files of a folder of the project.
QSet<QString> findInFiles(const QString &folder, const QString &pattern)
{
    QSet<QString> found;
    const QRegularExpression expression(pattern);
    for (QDirIterator files(test::projectRootFolder() + u'/' + folder, QDir::Files,
                            QDirIterator::Subdirectories);
         files.hasNext();) {
        for (const QRegularExpressionMatch &match :
             expression.globalMatch(QString::fromUtf8(readFile(files.next()).value())))
            found.insert(match.captured(1));
    }
    return found;
}

/// Returns the IDs of the issues that the sources and the profiles name.
QSet<QString> idsInSources()
{
    const QString literal = u"\"([a-z]+(?:\\.[a-z0-9-]+)+)\""_s;
    QSet<QString> ids;
    for (const QString &folder : {u"model/operate"_s, u"model/setup/run"_s, u"app/cli"_s})
        ids += findInFiles(folder, literal);
    // Settings, passwords and files have names of the same form.
    ids -= findInFiles(u"resources/profiles"_s, u" id="_s + literal);
    ids.removeIf(
        [](const QString &id) { return id.endsWith(".xml"_L1) || id.endsWith(".password"_L1); });
    for (int kind = 0; kind <= int(ServiceKind::Subversion); ++kind)
        ids.insert(u"service."_s + serviceKindName(ServiceKind(kind)));
    return ids + findInFiles(u"resources/profiles"_s, u" issue="_s + literal);
}

} // namespace

class TestExplain : public QObject {
    Q_OBJECT

private slots:
    void every_id_is_explained_once()
    {
        QSet<QString> unexplained = idsInSources();
        QVERIFY(unexplained.contains(u"start.stopped"_s));
        QSet<QString> explained;
        for (const Explanation &explanation : allExplanations()) {
            QVERIFY2(!explained.contains(explanation.id), qPrintable(explanation.id));
            QVERIFY2(!explanation.title.isEmpty() && !explanation.text.isEmpty(),
                     qPrintable(explanation.id));
            explained.insert(explanation.id);
        }
        unexplained -= explained;
        QCOMPARE(unexplained.values().join(u' '), QString());
    }

    void no_explanation_has_markup_or_a_list_of_sources()
    {
        static const QRegularExpression unwanted(u"(?m)^(\\||Read: |Run: )|`|\\]\\("_s);
        for (const Explanation &explanation : allExplanations()) {
            const QString text = plainParagraphs(explanation.text).join(u'\n');
            QVERIFY2(!text.contains(unwanted), qPrintable(text));
        }
    }

    void table_is_printed_as_a_list()
    {
        const test::CliRun run = test::runCliCommand({u"explain"_s, u"pack.driver"_s});
        QVERIFY2(
            run.out.contains("\n- Oracle: ojdbc8 (jar), oracle.jdbc.OracleDriver (driver class)\n"),
            run.out.constData());
    }

    void id_of_the_status_is_explained_and_a_mistyped_one_is_corrected()
    {
        QVERIFY(test::runCliCommand({u"explain"_s, u"[start.stopped]"_s})
                    .out.startsWith("A server is not running\n"));
        const test::CliRun mistyped = test::runCliCommand({u"explain"_s, u"start.stoped"_s});
        QCOMPARE(mistyped.exitCode, int(ExitUsage));
        QVERIFY(mistyped.err.contains("Did you mean \"start.stopped\"?"));
    }
};

const test::Registration<TestExplain> registration;

} // namespace das::tst_explain

#include "tst_explain.moc"
