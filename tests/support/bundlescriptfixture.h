#pragma once

#include "bundle/bundle.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>
#include <unistd.h>

namespace das::test {

/// The exit code and the combined output of a shell script.
struct ScriptRun {
    int exitCode = -1;
    QString output;
};

/// A fixture for testing node.sh, which installs a node's configuration. It provides a small
/// installation folder and an unpacked node bundle (the script and the files that it installs).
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
        chownInstallationFolder(ownerUid);
        // Allow the owner of the installation folder to enter the temporary folder above it.
        ::chmod(qPrintable(folder.path()), 0755);
        regenerateBundle();
    }

    /// Changes the owner of the installation folder recursively. Aborts unless the test runs as
    /// root.
    void chownInstallationFolder(unsigned ownerUid) const
    {
        const QString user = QString::number(ownerUid);
        if (QProcess::execute(QStringLiteral("chown"),
                              {QStringLiteral("-hR"), user + u':' + user, home}) != 0)
            qFatal("these tests need root");
    }

    /// Writes a file and creates its parent folders. Aborts on failure.
    static void createFile(const QString &path, const QByteArray &bytes, unsigned mode = 0644)
    {
        if (!QDir().mkpath(QFileInfo(path).path()) || !writeFile(path, bytes, kPublicFileMode) ||
            ::chmod(qPrintable(path), mode) != 0)
            qFatal("cannot write %s", qPrintable(path));
    }

    /// Recreates the bundle folder with the script and the files that install this fixture's
    /// changes.
    void regenerateBundle() const
    {
        QDir(bundle).removeRecursively();
        const ProductProfile &profile = *profileById(QStringLiteral("wso2das-3.0.0"));
        for (const BundleFile &file : nodeBundle(profile, plan, node, changes))
            createFile(bundle + u'/' + file.path, file.bytes, unsigned(file.mode));
    }

    /// Returns a snapshot of an installation folder without its modification times, its backups
    /// and its copy of node.sh.
    static FolderSnapshot snapshotProductFiles(const QString &installation)
    {
        FolderSnapshot tree = withoutModificationTimes(snapshotTree(installation));
        tree.removeIf([](FolderSnapshot::iterator entry) {
            return entry.key().section(u'/', 0, 0) == QStringLiteral("das-setup");
        });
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
                   "\"-Dcarbon.home=$PWD\" &\n"
                   "echo $! >wso2carbon.pid\n"
                   "echo 'WSO2 Carbon started in 1 sec' >>repository/logs/wso2carbon.log\n");
    }

    QString script() const { return bundle + QStringLiteral("/das-setup/node.sh"); }

    /// Returns the shell arguments that run "node.sh `command`". For "install", they skip the host
    /// check, because the plan does not describe this computer.
    QStringList arguments(const QString &command, QStringList options = {}) const
    {
        if (command == QStringLiteral("install"))
            options.append(QStringLiteral("--no-host-check"));
        const QString file = isRunByDasSetup ? writeTaskScript(command, options) : script();
        return QStringList{file, command} + options + QStringList{home};
    }

    /// Writes a file that runs the script which DAS Setup sends for `command`, and returns its
    /// path. The change comes on the standard input, before anything that the test writes there.
    QString writeTaskScript(const QString &command, const QStringList &options) const
    {
        const NodeScripts scripts(*profileById(QStringLiteral("wso2das-3.0.0")), plan);
        const bool installsFiles =
            command == QStringLiteral("install") || options.contains(QStringLiteral("--install"));
        const QString path = folder.filePath(QStringLiteral("sent/") + command);
        const QByteArray change = installsFiles ? scripts.changeToSend(node, changes) : "";
        QByteArray starter = "das_script=$(cat \"$0.sh\")\n";
        if (installsFiles)
            starter += "set -- \"$@\" --files " + QByteArray::number(change.size()) + '\n';
        starter += options.join(u' ').contains(QStringLiteral("--pack -"))
                       ? "cat \"$0.change\" - | eval \"$das_script\"\n"
                       : "eval \"$das_script\" <\"$0.change\"\n";
        createFile(path + QStringLiteral(".sh"),
                   editScript(scripts.taskScript(node, changes, {command, installsFiles})));
        createFile(path + QStringLiteral(".change"), change);
        createFile(path, starter);
        return path;
    }

    /// Runs a command of the bundle's node.sh in `shell`. A non-empty `searchPath` replaces PATH.
    /// `childProcessModifier` is called in the child process before the shell starts.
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
        process.setChildProcessModifier(childProcessModifier);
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
    /// True to run the script that DAS Setup sends to a host, instead of that of the bundle.
    bool isRunByDasSetup = false;
    /// Lets a test change the script that DAS Setup sends.
    std::function<QByteArray(QByteArray)> editScript = std::identity();
};

} // namespace das::test
