#include "apply/applyhomes.h"
#include "apply/restorehomes.h"
#include "pack/packsource.h"
#include "support/bundlescriptfixture.h"

#include <QTest>

#include <sys/xattr.h>

#include <array>

using namespace Qt::StringLiterals;

namespace das {

using test::BundleScriptFixture;
using test::FolderSnapshot;

namespace {

/// A state of the installation folder before a deployment.
struct WriterCase {
    const char *name;
    const char *setUp;            ///< Shell commands, which run in repository/.
    const char *refusedPath = ""; ///< The path that a refusal must name. Empty if none is expected.
};

constexpr std::array kWriterCases{
    WriterCase{"original files", ":"},
    WriterCase{"read-only file", "chmod 444 conf/carbon.xml"},
    WriterCase{"hard link", "ln conf/carbon.xml ../../outside/carbon.xml"},
    WriterCase{"link to a file beside it", "cd conf; mv carbon.xml real; ln -s real carbon.xml"},
    WriterCase{"link to a folder inside", "mv conf real; ln -s real conf"},
    WriterCase{"link to a file outside",
               "mv conf/carbon.xml ../../outside; ln -s ../../../outside/carbon.xml conf",
               "repository/conf/carbon.xml"},
    WriterCase{"link to a folder outside", "mv conf ../../outside; ln -s ../../outside/conf .",
               "repository/conf"},
    WriterCase{"link to outside above a new file", "ln -s ../../outside components",
               "repository/components"},
    WriterCase{"link to nothing", "ln -sf nothing conf/carbon.xml", "repository/conf/carbon.xml"},
    WriterCase{"edited file", "echo edited >conf/carbon.xml", "repository/conf/carbon.xml"},
    WriterCase{"missing file", "rm conf/carbon.xml", "repository/conf/carbon.xml"},
    WriterCase{"folder in place of a file", "rm conf/carbon.xml; mkdir conf/carbon.xml",
               "repository/conf/carbon.xml"},
};

/// Returns whether `message` names `path` itself, and not a file below it.
bool namesPath(const QString &message, const QString &path)
{
    return message.contains(QRegularExpression(QRegularExpression::escape(path) + u"[ :]"_s));
}

} // namespace

/// Runs the same cases against model/apply and node.sh, which must write and restore alike, and
/// must understand each other's backups.
class TestBothWriters : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m;

    /// Returns the error message, or an empty string on success.
    QString runScript(const QString &command) const
    {
        const test::ScriptRun run = m->run({u"dash"_s}, command);
        return run.exitCode == 0 ? QString() : u"failed: "_s + run.output;
    }

    /// Returns the error message, or an empty string on success.
    QString install() const
    {
        QFETCH_GLOBAL(const bool, scriptWrites);
        if (scriptWrites)
            return runScript(u"install"_s);
        const auto applied = applyToHomes({{m->node.id, m->home, m->changes.files}}, "{}");
        return applied ? QString() : applied.error().text();
    }

    /// Returns the error message, or an empty string on success.
    QString restore() const
    {
        QFETCH_GLOBAL(const bool, scriptRestores);
        if (scriptRestores)
            return runScript(u"undo"_s);
        const auto restored = restoreHomes({m->home}, EditedFilePolicy::Refuse);
        if (!restored)
            return restored.error().text();
        return restored->edited.isEmpty() ? QString() : restored->edited.first().path;
    }

    bool prepare(const char *commands) const
    {
        const QString text = u"cd \"$0\"/repository; "_s + QLatin1StringView(commands);
        const int exitCode = QProcess::execute(u"sh"_s, {u"-ec"_s, text, m->home});
        m->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        return exitCode == 0;
    }

    QString configuration() const { return m->home + u'/' + m->config; }
    FolderSnapshot inside() const { return BundleScriptFixture::productFilesIn(m->home); }
    FolderSnapshot outside() const { return test::snapshotTree(m->folder.filePath(u"outside"_s)); }

    QByteArray attribute(const char *name) const
    {
        std::array<char, 256> value{};
        const ssize_t size =
            ::getxattr(qPrintable(configuration()), name, value.data(), value.size());
        return size > 0 ? QByteArray(value.data(), size) : QByteArray();
    }

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("scriptWrites");
        QTest::addColumn<bool>("scriptRestores");
        QTest::newRow("apply, restore") << false << false;
        QTest::newRow("apply, node.sh undo") << false << true;
        QTest::newRow("node.sh install, restore") << true << false;
        QTest::newRow("node.sh install, node.sh undo") << true << true;
    }

    void init()
    {
        m = std::make_unique<BundleScriptFixture>();
        const QString folder = m->folder.filePath(u"outside"_s);
        QVERIFY(QDir().mkpath(folder));
        QCOMPARE(::chown(qPrintable(folder), BundleScriptFixture::kInstallationOwnerUid, 0), 0);
    }

    void files_are_written_and_restored_or_refused_data()
    {
        QTest::addColumn<int>("index");
        for (size_t i = 0; i < kWriterCases.size(); ++i)
            QTest::newRow(kWriterCases.at(i).name) << int(i);
    }
    void files_are_written_and_restored_or_refused()
    {
        QFETCH(const int, index);
        const WriterCase &row = kWriterCases.at(size_t(index));
        QVERIFY(prepare(row.setUp));
        const FolderSnapshot insideBefore = inside();
        const FolderSnapshot outsideBefore = outside();
        // A FileChange has the mode of the file from which it was computed.
        if (const uint mode = insideBefore.value(m->config).mode; S_ISREG(mode))
            m->changes.files.first().mode = int(mode & 0777U);
        m->regenerateBundle();

        const QString error = install();
        QCOMPARE(test::firstDifference(outside(), outsideBefore), QString());
        if (const QString path = QString::fromUtf8(row.refusedPath); !path.isEmpty()) {
            QVERIFY2(namesPath(error, path), qPrintable(error));
        } else {
            QCOMPARE(error, QString());
            QCOMPARE(readFile(configuration()).value_or(QByteArray()), QByteArray("changed\n"));
            QCOMPARE(inside().value(m->config).mode, insideBefore.value(m->config).mode);
            QCOMPARE(restore(), QString());
        }
        QCOMPARE(test::firstDifference(inside(), insideBefore), QString());
    }

    void extended_attributes_and_acls_are_kept_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("attribute") << QByteArray("user.x") << QByteArray("y");
        // The kernel's form of "user::rw-, user:1:r--, group::r--, mask::r--, other::---".
        QTest::newRow("ACL") << QByteArray("system.posix_acl_access")
                             << QByteArray::fromHex("02000000 01000600ffffffff 0200040001000000"
                                                    "04000400ffffffff 10000400ffffffff"
                                                    "20000000ffffffff");
    }
    void extended_attributes_and_acls_are_kept()
    {
        QFETCH(const QByteArray, name);
        QFETCH(const QByteArray, value);
        m->changes.files.first().mode = 0640;
        if (::setxattr(qPrintable(configuration()), name.constData(), value.constData(),
                       size_t(value.size()), 0) != 0)
            QSKIP("the file system does not support this attribute");
        QCOMPARE(install(), QString());
        QCOMPARE(attribute(name.constData()), value);
        QCOMPARE(restore(), QString());
        QCOMPARE(attribute(name.constData()), value);
    }

    void file_that_was_edited_after_the_deployment_is_not_restored()
    {
        QCOMPARE(install(), QString());
        QVERIFY(prepare("echo edited >conf/carbon.xml"));
        const FolderSnapshot before = inside();
        QVERIFY(restore().contains(m->config));
        QCOMPARE(test::firstDifference(inside(), before), QString());
    }

    /// The command "apply" reads the files to compute their changes before it writes them.
    void reading_through_a_linked_folder_names_that_folder()
    {
        QVERIFY(prepare("mv conf ../../outside; ln -s ../../outside/conf ."));
        const auto file =
            openPack(m->home).and_then([this](const auto &pack) { return pack->read(m->config); });
        QVERIFY(!file);
        QCOMPARE(file.error().file, m->home + u"/repository/conf"_s);
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestBothWriters)
#include "tst_bothwriters.moc"
