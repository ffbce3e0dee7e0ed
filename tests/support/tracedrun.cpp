#include "support/tracedrun.h"

#include "support/serverprocess.h"

#include <QFile>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kTimeoutMs = 400'000; // This is only a guard against a program that hangs.

/// Returns whether the traced system call creates a file that other users can access.
bool createsInsecureFile(const QByteArray &line)
{
    if (line.contains(", \"/dev/null\", ")) // A shell's redirection passes O_CREAT for it too.
        return false;
    if (line.contains(".gcda\", ")) // The coverage build writes its counters to these files.
        return false;
    // A shell passes the mode 0666 whatever its umask is. These files of node.sh are in a private
    // folder, were created by mktemp, or contain no password.
    static const QRegularExpression fileOfScriptPattern(
        uR"(das-setup-(backup|work|state)[/>]|\.das-setup-lock\.|/tmp\.\w{10}["/>])"_s);
    if (QString::fromLatin1(line).contains(fileOfScriptPattern))
        return false;
    static const QRegularExpression fileCreationPattern(
        u"\\b(?:openat|open)\\(.*O_(?:CREAT|TMPFILE)[^,]*, 0([0-7]+)|\\bcreat\\(.*, 0([0-7]+)"_s);
    const QRegularExpressionMatch match = fileCreationPattern.match(QString::fromLatin1(line));
    const QString mode = match.captured(1) + match.captured(2);
    // QSaveFile writes to a file without a name, which nobody else can open.
    return match.hasMatch() && !line.contains("O_TMPFILE") && (mode.toUInt(nullptr, 8) & 077U) != 0;
}

/// Returns whether the traced execve() call starts das-setup or das-setup-services.
bool startsDasSetup(const QByteArray &line)
{
    static const QRegularExpression dasSetupExecPattern(
        u" execve\\(\"[^\"]*/das-setup(-services)?\""_s);
    return dasSetupExecPattern.match(QString::fromUtf8(line)).hasMatch();
}

void parseTrace(const QByteArray &trace, TracedRun &run)
{
    for (const QByteArray &line : trace.split('\n')) {
        if (line.contains(" execve(")) {
            if (!startsDasSetup(line))
                run.execCalls.append(line);
        } else if (line.contains("write") && !line.contains("resumed>")) {
            run.writeCalls.append(line);
        } else if (createsInsecureFile(line)) {
            run.insecureFileCreations.append(line);
        }
    }
}

} // namespace

TracedRun runTraced(const QString &program, const QStringList &arguments,
                    const QProcessEnvironment &environment, const QString &workingFolder,
                    const QString &faultInjectionSpec)
{
    // The strace log contains passwords, so write it to a folder that other users cannot read.
    const QTemporaryDir folder;
    const QString tracePath = folder.filePath(u"trace"_s);
    QStringList straceCommand{
        u"-c"_s, u"umask 0; exec \"$@\""_s,
        u"sh"_s, u"strace"_s,
        u"-f"_s, u"-qq"_s,
        u"-v"_s, u"-y"_s,
        u"-s"_s, u"1000000"_s,
        u"-o"_s, tracePath,
        u"-e"_s, u"trace=execve,openat,open,creat,write,pwrite64,writev,/^rename"_s};
    if (!faultInjectionSpec.isEmpty())
        straceCommand += {u"-e"_s, u"inject="_s + faultInjectionSpec};
    QProcess process;
    QProcessEnvironment tracedEnvironment = environment;
    // Disable LeakSanitizer, because it does not work in a process that runs under strace.
    tracedEnvironment.insert(u"ASAN_OPTIONS"_s, u"detect_leaks=0"_s);
    process.setProcessEnvironment(tracedEnvironment);
    process.setWorkingDirectory(workingFolder);
    process.setStandardInputFile(QProcess::nullDevice());
    process.start(u"sh"_s, straceCommand + QStringList{program} + arguments);
    TracedRun run;
    if (!process.waitForFinished(kTimeoutMs))
        return run;
    run.exitCode = process.exitStatus() == QProcess::NormalExit ? process.exitCode()
                                                                : 128 + process.exitCode();
    run.out = process.readAllStandardOutput();
    run.err = process.readAllStandardError();
    QFile file(tracePath);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("strace has written nothing: %s", run.err.constData());
    parseTrace(file.readAll(), run);
    return run;
}

} // namespace das::test
