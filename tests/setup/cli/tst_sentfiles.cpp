#include "cli/frame/cli.h"
#include "support/keystorefixture.h"
#include "support/localpair.h"
#include "support/testmain.h"

#include <QStringEncoder>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_sentfiles {

namespace {

const QByteArray kPassword = "Zr8cNv61Qa5"_ba;
const QString kDatasources = u"pack/repository/conf/datasources/master-datasources.xml"_s;

QByteArray inUtf16(const QByteArray &utf8)
{
    QStringEncoder encoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
    return encoder(QString::fromUtf8(utf8));
}

} // namespace

/// Tests packs, plans and password files in the forms in which other programs write them.
class TestSentFiles : public QObject, private test::KeystoreFixture {
    Q_OBJECT

    test::CliRun shell(const QString &script) const
    {
        return runShell(m_pair->path({}), {u"-ec"_s, script});
    }
    test::CliRun bundle(const QStringList &options = {}) const
    {
        return m_pair->run(u"bundle"_s, QStringList{u"--out"_s, m_pair->path(u"out"_s)} + options);
    }
    void save(const QString &name, const QByteArray &bytes) const
    {
        QVERIFY(writeFile(m_pair->path(name), bytes, kPrivateFileMode));
    }

    std::unique_ptr<test::LocalPair> m_pair;

private slots:
    void init()
    {
        qputenv(kDatabasePasswordVariable, kPassword);
        m_pair = std::make_unique<test::LocalPair>();
    }

    void pack_is_found_in_any_form_of_zip_data()
    {
        QTest::addColumn<QString>("nameInPython");
        QTest::newRow("top folder") << u"'top/' + name"_s;
        QTest::newRow("no top folder") << u"name"_s;
        QTest::newRow("extra top folder") << u"'sent by mail/top/' + name"_s;
        QTest::newRow("leading dot") << u"'./top/' + name"_s;
        QTest::newRow("backslashes") << u"('top/' + name).replace('/', chr(92))"_s;
    }

    void pack_is_found_in_any_form_of_zip()
    {
        QFETCH(const QString, nameInPython);
        save(u"rezip.py"_s, uR"(import pathlib, zipfile
with zipfile.ZipFile('sent.zip', 'w') as pack:
    for file in filter(pathlib.Path.is_file, pathlib.Path('pack').rglob('*')):
        name = str(file.relative_to('pack'))
        entry = zipfile.ZipInfo(%1)
        entry.create_system = 0
        pack.writestr(entry, file.read_bytes())
    if entry.filename != name:
        pack.writestr('__MACOSX/top/bin/._version.txt', 'x')
)"_s.arg(nameInPython)
                                .toUtf8());
        QVERIFY_EXIT(shell(u"python3 rezip.py; rm -r node1 node2"_s), 0);
        m_pair->plan.source = m_pair->path(u"sent.zip"_s);
        QVERIFY_EXIT(bundle(), ExitDone);
        // unzip ends with a warning if it converts backslashes.
        QVERIFY_EXIT(shell(u"mkdir home; unzip -p out/node1.zip START-HERE.txt | "
                           "sed -n '/unzip .* -d das-pack/,/rm -r das-pack/p' | DAS_HOME=home sh; "
                           "diff -r pack home"_s),
                     0);
        QVERIFY_EXIT(m_pair->deploy(), ExitDone);
        QVERIFY_EXIT(
            shell(u"cmp pack/bin/version.txt node1/bin/version.txt; test ! -e node1/__MACOSX"_s),
            0);
    }

    void diff_is_readable_and_has_no_password_in_any_encoding_data()
    {
        QTest::addColumn<QByteArray>("encoding");
        for (const char *name : {"UTF-16", "windows-1252", "US-ASCII", "ISO-8859-1"})
            QTest::newRow(name) << QByteArray(name);
    }

    void diff_is_readable_and_has_no_password_in_any_encoding()
    {
        QFETCH(const QByteArray, encoding);
        const QByteArray original = readFile(m_pair->path(kDatasources)).value();
        const QByteArray xml = "<?xml version='1.0' encoding='" + encoding + "'?>\n" +
                               original.sliced(original.indexOf("<datasources-configuration"));
        save(kDatasources, encoding == "UTF-16" ? inUtf16(xml) : xml);
        QVERIFY_EXIT(bundle(), ExitDone);
        const QByteArray diff = shell(u"unzip -p out/node1.zip das-setup/changes.diff"_s).out;
        QVERIFY(!diff.contains('\0') && !diff.contains(kPassword));
        QVERIFY(diff.contains("<name>WSO2_DAS_UM</name>"));
    }

    void plan_and_passwords_open_in_utf16()
    {
        m_pair->plan.connection().user = u"zürich"_s;
        QCOMPARE(planFromJson(inUtf16(planToJson(m_pair->plan)), {}).value().connection().user,
                 u"zürich"_s);
        save(u"passwords.json"_s, inUtf16(R"({"mysql.password": "from-the-file"})"));
        QVERIFY_EXIT(m_pair->run(u"deploy"_s,
                                 {u"--local"_s, u"--secrets"_s, m_pair->path(u"passwords.json"_s)}),
                     ExitDone);
        QVERIFY(m_pair->file(u"datasources/master-datasources.xml"_s).contains("from-the-file"));
    }

    void mistyped_name_of_a_password_is_refused()
    {
        m_pair->plan.databases.users.user = u"um"_s;
        save(u"passwords.json"_s, R"({"databases.user.password": "other"})");
        const test::CliRun run = bundle({u"--secrets"_s, m_pair->path(u"passwords.json"_s)});
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("databases.user.password") &&
                     run.err.contains("databases.users.password"),
                 run.err.constData());
    }
};

const test::Registration<TestSentFiles> registration;

} // namespace das::tst_sentfiles

#include "tst_sentfiles.moc"
