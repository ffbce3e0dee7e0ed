#pragma once

#include "base/pack/packarchive.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/sha256.h"
#include "setup/output/bundle.h"
#include "setup/script/folderscript.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <grp.h>
#include <sys/stat.h>
#include <unistd.h>

/// Verifies that the ScriptRun `run` has the exit code `code`, and that its output contains `text`.
#define VERIFY_RUN(run, code, text)                                                                \
    do {                                                                                           \
        const das::test::ScriptRun verifiedRun = (run);                                            \
        QVERIFY2(verifiedRun.exitCode == (code) && verifiedRun.mentions(text),                     \
                 qPrintable(QString::number(verifiedRun.exitCode) + u' ' + verifiedRun.output));   \
    } while (false)

namespace das::test {

/// The exit code and the combined output of a shell script.
struct ScriptRun {
    int exitCode = -1;
    QString output;

    bool mentions(const QString &text) const { return output.contains(text); }
    bool mentions(const char *text) const { return mentions(QString::fromUtf8(text)); }
};

/// A fixture for testing a bundle's node.sh, and the script that DAS Setup sends. It
/// provides a small installation folder and an unpacked node bundle.
///
/// The paths contain quotes, spaces and dollar signs to expose quoting errors. The fixture needs
/// root; see skipUnlessRoot().
struct BundleScriptFixture {
    static constexpr unsigned kInstallationOwnerUid = 1234;

    /// Skips the test unless it runs as root. Call this function from initTestCase().
    static void skipUnlessRoot()
    {
        if (::geteuid() != 0)
            QSKIP("only root can give a folder to another user");
    }

    explicit BundleScriptFixture(const QString &parentFolder = QDir::tempPath(),
                                 unsigned ownerUid = kInstallationOwnerUid)
        : folder(parentFolder + QStringLiteral("/das-setup-test-XXXXXX")),
          home(folder.filePath(QStringLiteral("das's \"home\" $HOME"))),
          bundle(folder.filePath(QStringLiteral("bun'dle  x")))
    {
        node.id = QStringLiteral("receiver's 1");
        node.roles = Role::Analyzer;
        changes.nodeId = node.id;
        changes.files = {{carbonXmlPath, "stock\n", "changed\n", 0644, false, false, {}},
                         {launcher, "#!/bin/sh\n", "#!/bin/sh\n:\n", 0755, false, false, {}},
                         {jar, {}, QByteArray("j\0r", 3), 0644, true, true, {}}};
        createFile(home + QStringLiteral("/bin/version.txt"),
                   "WSO2 Data Analytics Server v3.0.0\r\n");
        createFile(home + u'/' + carbonXmlPath, "stock\n", 0640);
        createFile(home + u'/' + launcher, "#!/bin/sh\n", 0755);
        QDir().mkpath(bundle);
        chownInstallationFolder(ownerUid);
        // Allow the owner of the installation folder to enter the temporary folder above it.
        ::chmod(qPrintable(folder.path()), 0755);
        regenerateBundle();
    }

    /// Gives the installation folder and the bundle to another owner. Aborts unless the test runs
    /// as root.
    void chownInstallationFolder(unsigned ownerUid) const
    {
        const QString user = QString::number(ownerUid);
        if (QProcess::execute(QStringLiteral("chown"),
                              {QStringLiteral("-hR"), user + u':' + user, home, bundle}) != 0)
            qFatal("these tests need root");
    }

    /// Writes a file and creates its parent folders. Aborts on failure.
    static void createFile(const QString &path, const QByteArray &bytes, unsigned mode = 0644)
    {
        if (!QDir().mkpath(QFileInfo(path).path()) || !writeFile(path, bytes, kPublicFileMode) ||
            ::chmod(qPrintable(path), mode) != 0)
            qFatal("cannot write %s", qPrintable(path));
    }

    static const ProductProfile &profile() { return *profileById(QStringLiteral("wso2das-3.0.0")); }

    /// Returns the files of the bundle with the ID `bundleId` that installs `changes.files`.
    QList<BundleFile> bundleFiles() const
    {
        const auto hash = [](const std::optional<PackFile> &file) {
            return file ? sha256HexDigest(file->bytes) : QString();
        };
        ChangeSet bundled = changes;
        for (const FileChange &file : changes.files) {
            std::optional<PackFile> before;
            if (!file.isNew)
                before = PackFile{file.before, file.mode == kOwnerOnlyMode ? 0644 : file.mode};
            std::optional<PackFile> after;
            if (!file.isDeleted())
                after = PackFile{file.after, file.mode};
            bundled.bundledFiles.append(
                {{file.path, file.mode, hash(before), hash(before), hash(after)}, after, before});
        }
        return NodeBundles(profile(), plan).filesForNode(node, bundled, {bundleId});
    }

    /// Replaces the bundle with a newer one for the present `plan`, `node` and `changes`.
    void regenerateBundle() const
    {
        bundleId = deploymentIdAt(QDateTime::fromSecsSinceEpoch(1'700'000'000 + ++bundleCount));
        const QString owner = QString::number(QFileInfo(bundle).ownerId());
        QDir(bundle).removeRecursively();
        for (const BundleFile &file : bundleFiles())
            createFile(bundle + u'/' + file.path, file.bytes, unsigned(file.mode));
        QProcess::execute(QStringLiteral("chown"),
                          {QStringLiteral("-R"), owner + u':' + owner, bundle});
    }

    /// Returns a snapshot of an installation folder without modification times, empty folders and
    /// the files of DAS Setup.
    static FolderSnapshot snapshotProductFiles(const QString &installation)
    {
        static const QRegularExpression ownFile(
            QStringLiteral("^([.]?das-setup|START-HERE|UPDATE)"));
        FolderSnapshot tree = withoutModificationTimes(snapshotTree(installation));
        const QStringList paths = tree.keys();
        for (auto path = paths.crbegin(); path != paths.crend(); ++path) {
            const auto child = std::as_const(tree).lowerBound(*path + u'/');
            const bool hasChild = child != tree.cend() && child.key().startsWith(*path + u'/');
            if (path->contains(ownFile) || (S_ISDIR(tree.value(*path).mode) && !hasChild))
                tree.remove(*path);
        }
        return tree;
    }

    /// Adds a fake start script that writes its user ID to the file "started-as". The simulated
    /// server logs a successful start, and runs until it is stopped or "started-as" is deleted.
    /// JAVA_HOME is set to a stand-in that reports a suitable version.
    void addFakeStartScript() const
    {
        createFile(folder.filePath(QStringLiteral("jdk/bin/java")),
                   "#!/bin/sh\necho 'openjdk version \"1.8.0_292\"' >&2\n", 0755);
        qputenv("JAVA_HOME", QFile::encodeName(folder.filePath(QStringLiteral("jdk"))));
        createFile(home + QStringLiteral("/bin/wso2server.sh"),
                   "[ ! -e wso2carbon.pid ] || exit 1\n"
                   "id -u >started-as\n"
                   "mkdir -p repository/logs\n"
                   "sh -c 'while [ -e started-as ]; do sleep 1; done' java "
                   "\"-Dcarbon.home=$PWD\" org.wso2.carbon.bootstrap.Bootstrap &\n"
                   "echo $! >wso2carbon.pid\n"
                   "echo 'WSO2 Carbon started in 1 sec' >>repository/logs/wso2carbon.log\n");
    }

    QString script() const { return bundle + QStringLiteral("/das-setup/node.sh"); }

    /// Returns the shell arguments that run `command` of the script that `isRunByDasSetup` selects.
    QStringList arguments(const QString &command, const QStringList &options = {}) const
    {
        if (isRunByDasSetup)
            return QStringList{writeSentScript(command, options), command} + options +
                   QStringList{home};
        return QStringList{script(), command} + options +
               QStringList{QStringLiteral("--home"), home};
    }

    /// Writes a file that runs the script which DAS Setup sends for `command`, and returns its
    /// path. The bundle comes on the standard input, before anything that the test writes there.
    QString writeSentScript(const QString &command, const QStringList &options) const
    {
        const bool installsFiles =
            command == QStringLiteral("install") || options.contains(QStringLiteral("--install"));
        const QString path = folder.filePath(QStringLiteral("sent/") + command);
        QMap<QString, PackFile> files;
        for (const BundleFile &file : installsFiles ? bundleFiles() : QList<BundleFile>())
            files.insert(file.path, {file.bytes, file.mode});
        QByteArray change;
        if (installsFiles)
            std::ignore = tarArchiveOf(files).send([&change](QByteArrayView bytes) {
                change.append(bytes);
                return true;
            });
        QByteArray starter = "das_script=$(cat \"$0.sh\")\n";
        if (installsFiles)
            starter += "set -- \"$@\" --files " + QByteArray::number(change.size()) + '\n';
        starter += options.join(u' ').contains(QStringLiteral("--pack -"))
                       ? "cat \"$0.change\" - | eval \"$das_script\"\n"
                       : "eval \"$das_script\" <\"$0.change\"\n";
        createFile(path + QStringLiteral(".sh"),
                   editScript(makeScript(NodeNeeds(profile(), plan), node)));
        createFile(path + QStringLiteral(".change"), change);
        createFile(path, starter);
        return path;
    }

    /// Changes the user and the group of a child process to the ID `user`.
    static void becomeUser(unsigned user)
    {
        if (::setgroups(0, nullptr) != 0 || ::setgid(user) != 0 || ::setuid(user) != 0)
            ::_exit(99);
    }

    /// Runs `command` in `shell`. A non-empty `searchPath` replaces PATH. `childProcessModifier` is
    /// called in the child process before the shell starts. Unless that function changes the user,
    /// the script of DAS Setup runs as root, and node.sh as the owner of the bundle.
    ScriptRun run(const QStringList &shell, const QString &command, const QStringList &options = {},
                  const QString &searchPath = {},
                  const std::function<void()> &childProcessModifier = {}) const
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        // The script restarts itself with "sh" to switch to another user. Put a wrapper named "sh"
        // in PATH, so that the restarted script also runs in the shell under test.
        const qsizetype shellProgramIndex =
            shell.indexOf(QRegularExpression(QStringLiteral(".*/|dash|bash|busybox")));
        const QString shWrapperPath = folder.filePath(QStringLiteral("shell/sh"));
        const QByteArray shWrapperScript =
            "#!/bin/dash\nexec " + shell.mid(shellProgramIndex).join(u' ').toUtf8() + " \"$@\"\n";
        if (readFile(shWrapperPath) != shWrapperScript) // Some tests have filled the disk by now.
            createFile(shWrapperPath, shWrapperScript, 0755);
        environment.insert(QStringLiteral("PATH"),
                           searchPath.isEmpty() ? folder.filePath(QStringLiteral("shell:")) +
                                                      environment.value(QStringLiteral("PATH"))
                                                : searchPath);
        process.setProcessEnvironment(environment);
        const uint user = isRunByDasSetup ? 0 : QFileInfo(bundle).ownerId();
        process.setChildProcessModifier([childProcessModifier, user] {
            if (childProcessModifier)
                childProcessModifier();
            if (::geteuid() == 0 && user != 0)
                becomeUser(user);
        });
        process.start(shell.first(), shell.mid(1) + arguments(command, options));
        process.waitForFinished(-1);
        const bool hasExitedNormally = process.exitStatus() == QProcess::NormalExit;
        return {hasExitedNormally ? process.exitCode() : -1, QString::fromUtf8(process.readAll())};
    }

    const QString carbonXmlPath = QStringLiteral("repository/conf/carbon.xml");
    const QString launcher = QStringLiteral("bin/run it's.sh");
    const QString jar = QStringLiteral("repository/components/lib/driver $1.jar");
    QTemporaryDir folder;
    QString home;
    QString bundle;
    ClusterPlan plan;
    NodePlan node;
    ChangeSet changes;
    mutable QString bundleId; ///< The ID that regenerateBundle() has given to the bundle.
    mutable int bundleCount = 0;
    /// True to run the script that DAS Setup sends, instead of that of the bundle.
    bool isRunByDasSetup = false;
    /// Returns that script. By default it is the one for a folder; see also useHostScript().
    std::function<QByteArray(const NodeNeeds &, const NodePlan &)> makeScript =
        [](const NodeNeeds &needs, const NodePlan &nodePlan) {
            return folderScript(needs.profile(), needs.plan(), nodePlan);
        };
    /// Lets a test change the script that DAS Setup sends.
    std::function<QByteArray(QByteArray)> editScript = std::identity();
};

} // namespace das::test
