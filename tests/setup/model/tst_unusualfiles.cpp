#include "base/pack/packsource.h"
#include "support/bundlescriptfixture.h"
#include "support/testmain.h"

#include <QTest>

#include <sys/xattr.h>

#include <array>

using namespace Qt::StringLiterals;

namespace das::tst_unusualfiles {

using test::BundleScriptFixture;
using test::FolderSnapshot;

namespace {

/// A state of the installation folder before a deployment.
struct InstallationFolderScenario {
    const char *name;
    const char *setUpCommands; ///< Shell commands, which run in repository/.
    const char *expectedPathInError =
        ""; ///< The path that a refusal must name. Empty if none is expected.
};

constexpr std::array kInstallationFolderScenarios{
    InstallationFolderScenario{"original files", ":"},
    InstallationFolderScenario{"read-only file", "chmod 444 conf/carbon.xml"},
    InstallationFolderScenario{"hard link", "ln conf/carbon.xml ../../outside/carbon.xml"},
    InstallationFolderScenario{"link to a file beside it",
                               "cd conf; mv carbon.xml real; ln -s real carbon.xml"},
    InstallationFolderScenario{"link to a folder inside", "mv conf real; ln -s real conf"},
    InstallationFolderScenario{
        "link to a file outside",
        "mv conf/carbon.xml ../../outside; ln -s ../../../outside/carbon.xml conf",
        "repository/conf/carbon.xml"},
    InstallationFolderScenario{"link to a folder outside",
                               "mv conf ../../outside; ln -s ../../outside/conf .",
                               "repository/conf"},
    InstallationFolderScenario{"new file below a link to outside", "ln -s ../../outside components",
                               "repository/components"},
    InstallationFolderScenario{"dangling link", "ln -sf nothing conf/carbon.xml",
                               "repository/conf/carbon.xml"},
    InstallationFolderScenario{"edited file", "echo edited >conf/carbon.xml",
                               "repository/conf/carbon.xml"},
    InstallationFolderScenario{"missing file", "rm conf/carbon.xml", "repository/conf/carbon.xml"},
    InstallationFolderScenario{"folder in place of a file",
                               "rm conf/carbon.xml; mkdir conf/carbon.xml",
                               "repository/conf/carbon.xml"},
};

/// Returns whether `message` names `path` itself, and not a file below it.
bool mentionsExactPath(const QString &message, const QString &path)
{
    return message.contains(QRegularExpression(QRegularExpression::escape(path) + u"[ :,]"_s));
}

} // namespace

/// Tests how node.sh installs and restores files that are links, are read-only or have an ACL.
class TestUnusualFiles : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_fixture;

    /// Runs a command of node.sh. Returns its output on failure, or an empty string on success.
    QString runScript(const QString &command, const QStringList &options = {}) const
    {
        const test::ScriptRun run = m_fixture->run({u"dash"_s}, command, options);
        return run.exitCode == 0 ? QString() : u"failed: "_s + run.output;
    }

    /// Installs the changed files. Returns the error message, or an empty string on success.
    QString install() const { return runScript(u"install"_s); }

    /// Undoes the installation. Returns the error message, or an empty string on success.
    QString restore() const
    {
        return runScript(u"undo"_s, {m_fixture->bundleId, u"--accept"_s, u"removal"_s});
    }

    bool runInRepositoryFolder(const char *commands) const
    {
        const QString text = u"cd \"$0\"/repository; "_s + QLatin1StringView(commands);
        const int exitCode = QProcess::execute(u"sh"_s, {u"-ec"_s, text, m_fixture->home});
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        return exitCode == 0;
    }

    QString configFilePath() const { return m_fixture->home + u'/' + m_fixture->carbonXmlPath; }
    FolderSnapshot filesInsideHome() const
    {
        return BundleScriptFixture::snapshotProductFiles(m_fixture->home);
    }
    FolderSnapshot filesOutsideHome() const
    {
        return test::snapshotTree(m_fixture->folder.filePath(u"outside"_s));
    }

    QByteArray extendedAttribute(const char *name) const
    {
        std::array<char, 256> value{};
        const ssize_t size =
            ::getxattr(qPrintable(configFilePath()), name, value.data(), value.size());
        return size > 0 ? QByteArray(value.data(), size) : QByteArray();
    }

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>();
        const QString folder = m_fixture->folder.filePath(u"outside"_s);
        QVERIFY(QDir().mkpath(folder));
        QCOMPARE(::chown(qPrintable(folder), BundleScriptFixture::kInstallationOwnerUid, 0), 0);
    }

    void deployment_is_either_reversible_or_refused_data()
    {
        QTest::addColumn<int>("index");
        for (size_t i = 0; i < kInstallationFolderScenarios.size(); ++i)
            QTest::newRow(kInstallationFolderScenarios.at(i).name) << int(i);
    }
    void deployment_is_either_reversible_or_refused()
    {
        QFETCH(const int, index);
        const InstallationFolderScenario &scenario = kInstallationFolderScenarios.at(size_t(index));
        QVERIFY(runInRepositoryFolder(scenario.setUpCommands));
        const FolderSnapshot homeFilesBefore = filesInsideHome();
        const FolderSnapshot outsideFilesBefore = filesOutsideHome();

        const QString error = install();
        QCOMPARE(test::firstDifference(filesOutsideHome(), outsideFilesBefore), QString());
        if (const QString path = QString::fromUtf8(scenario.expectedPathInError); !path.isEmpty()) {
            QVERIFY2(mentionsExactPath(error, path), qPrintable(error));
        } else {
            QCOMPARE(error, QString());
            QCOMPARE(readFile(configFilePath()).value_or(QByteArray()), QByteArray("changed\n"));
            QCOMPARE(filesInsideHome().value(m_fixture->carbonXmlPath).mode,
                     homeFilesBefore.value(m_fixture->carbonXmlPath).mode);
            QCOMPARE(restore(), QString());
        }
        QCOMPARE(test::firstDifference(filesInsideHome(), homeFilesBefore), QString());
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
        if (::setxattr(qPrintable(configFilePath()), name.constData(), value.constData(),
                       size_t(value.size()), 0) != 0)
            QSKIP("the file system does not support this attribute");
        QCOMPARE(install(), QString());
        QCOMPARE(extendedAttribute(name.constData()), value);
        QCOMPARE(restore(), QString());
        QCOMPARE(extendedAttribute(name.constData()), value);
    }

    void file_that_was_edited_after_the_deployment_is_not_restored()
    {
        QCOMPARE(install(), QString());
        QVERIFY(runInRepositoryFolder("echo edited >conf/carbon.xml"));
        const FolderSnapshot before = filesInsideHome();
        QVERIFY(restore().contains(m_fixture->carbonXmlPath));
        QCOMPARE(test::firstDifference(filesInsideHome(), before), QString());
    }

    /// Reading a file fails if its folder is a symbolic link that leaves the installation folder.
    /// The error must name that link.
    void read_error_names_the_symbolic_link_that_leaves_the_installation()
    {
        QVERIFY(runInRepositoryFolder("mv conf ../../outside; ln -s ../../outside/conf ."));
        const auto file = openPack(m_fixture->home).and_then([this](const auto &pack) {
            return pack->read(m_fixture->carbonXmlPath);
        });
        QVERIFY(!file);
        QCOMPARE(file.error().file, m_fixture->home + u"/repository/conf"_s);
    }
};

const test::Registration<TestUnusualFiles> registration;

} // namespace das::tst_unusualfiles

#include "tst_unusualfiles.moc"
