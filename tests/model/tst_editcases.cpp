#include "support/editcase.h"
#include "support/editlaws.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/stock.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

namespace {

void rowPerCase()
{
    QTest::addColumn<QString>("path");
    const QDir folder(test::testSourcesFolder() + u"/data/edits"_s);
    for (const QString &name : folder.entryList({u"*.case"_s}, QDir::Files, QDir::Name))
        QTest::newRow(qPrintable(name.chopped(5))) << folder.filePath(name);
}

} // namespace

class TestEditCases : public QObject {
    Q_OBJECT

private slots:
    void each_case_gives_the_expected_output_or_error_data() { rowPerCase(); }
    void each_case_gives_the_expected_output_or_error()
    {
        QFETCH(const QString, path);
        const Result<test::EditCase> read = test::readEditCase(path);
        QVERIFY_OK(read);
        const Result<SourceText> source = decodeDocument(read->kind, read->before, u"a/file"_s);
        if (!source) {
            QVERIFY(!read->error.isEmpty());
            QVERIFY_ERROR(source, read->error);
            return;
        }
        const Result<SourceText> edited = test::applyOps(read->kind, *source, read->ops);
        if (!read->error.isEmpty()) {
            QVERIFY_ERROR(edited, read->error);
            QCOMPARE(edited.error().file, u"a/file"_s);
            return;
        }
        QVERIFY_OK(edited);
        QCOMPARE(edited->bytes(), read->after.value_or(read->before));
    }

    void edits_satisfy_the_invariants_data() { rowPerCase(); }
    void edits_satisfy_the_invariants()
    {
        QFETCH(const QString, path);
        const Result<test::EditCase> read = test::readEditCase(path);
        QVERIFY_OK(read);
        Result<SourceText> source = decodeDocument(read->kind, read->before, u"a/file"_s);
        for (const EditOp &op : read->ops) {
            if (!source)
                return;
            const test::EditVerification checked =
                test::applyAndVerifyEdit(read->kind, *source, op);
            QCOMPARE(checked.violatedInvariant, QString());
            source = checked.edited;
        }
    }

    void edited_shell_script_has_valid_syntax_data() { rowPerCase(); }
    void edited_shell_script_has_valid_syntax()
    {
        QFETCH(const QString, path);
        const Result<test::EditCase> read = test::readEditCase(path);
        QVERIFY_OK(read);
        if (read->kind != DocumentKind::Shell || !read->error.isEmpty())
            return;
        const QTemporaryDir folder;
        const QString script = folder.filePath(u"script.sh"_s);
        QVERIFY_OK(writeFile(script, read->after.value_or(read->before), kPublicFileMode));
        QCOMPARE(QProcess::execute(u"sh"_s, {u"-n"_s, script}), 0);
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestEditCases)
#include "tst_editcases.moc"
