#include "base/support/fileio.h"
#include "support/editcase.h"
#include "support/editlaws.h"
#include "support/resultmacros.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_editcases {

namespace {

void addRowPerCase()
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
    void each_case_gives_the_expected_output_or_error_data() { addRowPerCase(); }
    void each_case_gives_the_expected_output_or_error()
    {
        QFETCH(const QString, path);
        const Result<test::EditCase> editCase = test::readEditCase(path);
        QVERIFY_OK(editCase);
        const Result<SourceText> source =
            decodeDocument(editCase->kind, editCase->before, u"a/file"_s);
        if (!source) {
            QVERIFY(!editCase->error.isEmpty());
            QVERIFY_ERROR(source, editCase->error);
            return;
        }
        const Result<SourceText> edited =
            test::applyEditOperations(editCase->kind, *source, editCase->ops);
        if (!editCase->error.isEmpty()) {
            QVERIFY_ERROR(edited, editCase->error);
            QCOMPARE(edited.error().file, u"a/file"_s);
            return;
        }
        QVERIFY_OK(edited);
        QCOMPARE(edited->bytes(), editCase->after.value_or(editCase->before));
    }

    void edits_satisfy_the_invariants_data() { addRowPerCase(); }
    void edits_satisfy_the_invariants()
    {
        QFETCH(const QString, path);
        const Result<test::EditCase> editCase = test::readEditCase(path);
        QVERIFY_OK(editCase);
        Result<SourceText> source = decodeDocument(editCase->kind, editCase->before, u"a/file"_s);
        for (const EditOp &op : editCase->ops) {
            if (!source)
                return;
            const test::EditVerification verification =
                test::applyAndVerifyEdit(editCase->kind, *source, op);
            QCOMPARE(verification.violatedInvariant, QString());
            source = verification.edited;
        }
    }

    void restoring_an_edit_brings_back_the_original_entry_data() { addRowPerCase(); }
    void restoring_an_edit_brings_back_the_original_entry()
    {
        QFETCH(const QString, path);
        const Result<test::EditCase> editCase = test::readEditCase(path);
        QVERIFY_OK(editCase);
        if (!editCase->error.isEmpty())
            return;
        const DocumentKind kind = editCase->kind;
        const EditOp &op = editCase->ops.first();
        const SourceText original = decodeDocument(kind, editCase->before, {}).value();
        const SourceText edited = test::applyEditOperations(kind, original, {op}).value();
        const Result<SourceText> restored = planRestore(kind, edited, original, op)
                                                .and_then([&edited](const QList<TextEdit> &edits) {
                                                    return edited.withEdits(edits);
                                                });
        QVERIFY_OK(restored);
        QCOMPARE(entryText(kind, *restored, op), entryText(kind, original, op));
        QCOMPARE(currentValue(kind, *restored, op).value_or(QString()),
                 currentValue(kind, original, op).value_or(QString()));
    }

    void edited_shell_script_has_valid_syntax_data() { addRowPerCase(); }
    void edited_shell_script_has_valid_syntax()
    {
        QFETCH(const QString, path);
        const Result<test::EditCase> editCase = test::readEditCase(path);
        QVERIFY_OK(editCase);
        if (editCase->kind != DocumentKind::Shell || !editCase->error.isEmpty())
            return;
        const QTemporaryDir folder;
        const QString script = folder.filePath(u"script.sh"_s);
        QVERIFY_OK(writeFile(script, editCase->after.value_or(editCase->before), kPublicFileMode));
        QCOMPARE(QProcess::execute(u"sh"_s, {u"-n"_s, script}), 0);
    }
};

const test::Registration<TestEditCases> registration;

} // namespace das::tst_editcases

#include "tst_editcases.moc"
