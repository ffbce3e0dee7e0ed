#include "deploy/ansiblerunner.h"

#include "deploy/deployment.h"
#include "export/ansible.h"
#include "export/zipwriter.h"
#include "support/fileio.h"
#include "support/shellquote.h"
#include "support/text.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScopeGuard>
#include <QStandardPaths>

#include <yaml-cpp/yaml.h>

#include <csignal>
#include <unistd.h>

namespace das {

namespace {

constexpr int kPollIntervalMs = 200;
constexpr int kExitTimeoutMs = 5000;
/// The maximum number of batches (groups of parallel steps) that one ansible-playbook process runs.
/// Each batch needs its own playbook, and all playbooks must be passed when the process starts.
/// After this many batches, a new process is started.
constexpr qsizetype kMaxBatchesPerAnsibleProcess = 32;
/// das_progress.py prints this line when a batch has ended and the process waits for the next one.
constexpr QByteArrayView kAnsibleReadyLine = "ready\n";

QString inventoryHostNameForStep(qsizetype index)
{
    return u"step%1"_s.arg(index);
}

/// Writes the two input files of one deployment step: a zip with the files for the node, and a JSON
/// file with the arguments. They are passed as files because Ansible could evaluate text in a
/// variable as a template.
Result<QString> writeStepFiles(const AnsibleStep &step, const QString &prefix,
                               const SshConnection &connection, InMemoryZip &previousBundleZip)
{
    const QString bundle = prefix + u".zip"_s;
    const QString stepFile = prefix + u".json"_s;
    const QJsonObject values{{u"bundle"_s, bundle},
                             {u"arguments"_s, QJsonArray::fromStringList(step.arguments)},
                             {u"pack"_s, step.pack},
                             {u"needs_terminal"_s, connection.sudoNeedsTerminal}};
    return createZipInMemory(step.bundle, previousBundleZip)
        .and_then([&](const InMemoryZip &zip) {
            previousBundleZip = zip;
            return writeFile(bundle, zip.bytes, kPrivateFileMode);
        })
        .and_then(
            [&] { return writeFile(stepFile, QJsonDocument(values).toJson(), kPrivateFileMode); })
        .map([&stepFile] { return stepFile; });
}

void addLiteralVariable(YAML::Emitter &yaml, const char *name, const QString &value)
{
    yaml << YAML::Key << name << YAML::Value << YAML::LocalTag("unsafe") << YAML::DoubleQuoted
         << value.toStdString();
}

void addInventoryHost(YAML::Emitter &yaml, const SshConnection &connection, const SshAccess &access,
                      const QString &stepFile)
{
    QStringList sshArguments;
    for (const QString &argument : connection.arguments)
        sshArguments.append(shellQuoted(argument));
    yaml << YAML::Value << YAML::BeginMap;
    addLiteralVariable(yaml, "ansible_host", connection.destination);
    // Prepend a space to the quoted SSH arguments. If the value began and ended with a quotation
    // mark, Ansible would strip both marks.
    addLiteralVariable(yaml, "ansible_ssh_args", u' ' + sshArguments.join(u' '));
    addLiteralVariable(yaml, "das_step_file", stepFile);
    yaml << YAML::Key << "ansible_become" << YAML::Value << connection.usesSudo;
    const QString &password = access.sudoPassword.isEmpty() ? access.password : access.sudoPassword;
    if (connection.usesSudo && !password.isEmpty())
        addLiteralVariable(yaml, "ansible_become_password", password);
    yaml << YAML::EndMap;
}

Result<> writeBatchFiles(const QList<AnsibleStep> &steps, const SshTransport &ssh,
                         const QString &folder)
{
    QDir().mkpath(folder); // If this fails, writeFile() reports the reason.
    YAML::Emitter yaml;
    yaml << YAML::BeginMap << YAML::Key << "all" << YAML::Value << YAML::BeginMap << YAML::Key
         << "hosts" << YAML::Value << YAML::BeginMap;
    InMemoryZip previousBundleZip;
    for (qsizetype i = 0; i < steps.size(); ++i) {
        const Result<SshConnection> connection = ssh.connectionTo(steps[i].host);
        if (!connection)
            return tl::unexpected(connection.error());
        const Result<QString> stepFile = writeStepFiles(
            steps[i], folder + u'/' + inventoryHostNameForStep(i), *connection, previousBundleZip);
        if (!stepFile)
            return tl::unexpected(stepFile.error());
        yaml << YAML::Key << inventoryHostNameForStep(i).toStdString();
        addInventoryHost(yaml, *connection, ssh.access(), *stepFile);
    }
    yaml << YAML::EndMap << YAML::EndMap << YAML::EndMap;
    return writeFile(folder + u"/inventory.yml"_s, yaml.c_str(), kPrivateFileMode);
}

QHash<QString, QJsonObject> eventsByHost(const QByteArray &output)
{
    QHash<QString, QJsonObject> events;
    for (const QByteArray &line : output.split('\n')) {
        const QJsonObject event = QJsonDocument::fromJson(line).object();
        events.insert(event["host"_L1].toString(), event);
    }
    return events;
}

NodeOutput ansibleEventToOutput(const QJsonObject &event, const SshAccess &access)
{
    if (event.contains("rc"_L1))
        return parseNodeOutput(event["rc"_L1].toInt(), event["output"_L1].toString().toUtf8());
    const SshRefusal sshErrorExplanation =
        explainSshError(event["error"_L1].toString(), access.user);
    return {.failure = NodeFailure{sshErrorExplanation.cause, sshErrorExplanation.remedy, true}};
}

QString readAnsibleError(QProcess &process)
{
    const QString errors = QString::fromUtf8(process.readAllStandardError()).trimmed();
    const qsizetype start = errors.indexOf("ERROR"_L1);
    const QString reason =
        start < 0 ? errors.section(u'\n', -1) : errors.mid(start).section(u'\n', 0, 0);
    return reason.isEmpty() ? Text::tr("Ansible ended without a message") : reason;
}

} // namespace

Result<QString> findAnsible()
{
    const QString program = QStandardPaths::findExecutable(u"ansible-playbook"_s);
    if (program.isEmpty())
        return fail(
            Text::tr("The program ansible-playbook is not installed on this computer. Install the "
                     "package ansible-core, or run `pipx install ansible-core`"));
    return program;
}

AnsibleRunner::AnsibleRunner(const SshTransport &ssh)
    : m_ssh(ssh),
      m_folder(ssh.folder().filePath(u"ansible"_s))
{
}

AnsibleRunner::~AnsibleRunner()
{
    m_process.closeWriteChannel();
    if (m_process.state() != QProcess::NotRunning && !m_process.waitForFinished(kExitTimeoutMs))
        killProcess();
}

Result<QList<NodeOutput>> AnsibleRunner::run(const QList<AnsibleStep> &steps,
                                             const CancelCheck &mustAbort)
{
    // The input files for Ansible contain passwords, so they are deleted as soon as these steps
    // end.
    QDir batchFolder(m_folder + u"/batch"_s);
    const auto removeBatchFiles = qScopeGuard([&batchFolder] { batchFolder.removeRecursively(); });
    const Result<> started =
        writeBatchFiles(steps, m_ssh, batchFolder.path()).and_then([this] { return startBatch(); });
    if (!started)
        return tl::unexpected(started.error());
    QByteArray output;
    bool isAborted = false;
    while (m_process.state() != QProcess::NotRunning && !output.endsWith(kAnsibleReadyLine)) {
        if (!m_process.waitForReadyRead(kPollIntervalMs) && mustAbort()) {
            isAborted = true;
            killProcess();
        }
        output += m_process.readAllStandardOutput();
    }
    const QHash<QString, QJsonObject> events = eventsByHost(output);
    QList<NodeOutput> outputs;
    for (qsizetype i = 0; i < steps.size(); ++i) {
        if (events.contains(inventoryHostNameForStep(i)))
            outputs.append(
                ansibleEventToOutput(events[inventoryHostNameForStep(i)], m_ssh.access()));
        else if (isAborted)
            outputs.append({.failure = NodeFailure{
                                Text::tr("Its step was not awaited, and may still be running"),
                                Text::tr("Run the same command again to continue"), true}});
        else
            return fail(readAnsibleError(m_process), m_process.program());
    }
    return outputs;
}

Result<> AnsibleRunner::startBatch()
{
    // Check whether ansible-playbook has exited in the meantime. Without an event loop, QProcess
    // notices that only in waitForFinished().
    if (m_process.state() == QProcess::NotRunning || m_process.waitForFinished(0))
        return writeAnsibleStepRunnerFiles(m_folder)
            .and_then(findAnsible)
            .and_then([this](const QString &program) { return startProcess(program); });
    m_process.readAllStandardError(); // Discards the warnings of earlier batches.
    m_process.write("\n");
    return {};
}

Result<> AnsibleRunner::startProcess(const QString &program)
{
    QProcessEnvironment environment = m_ssh.environment();
    environment.insert(u"ANSIBLE_CONFIG"_s, m_folder + u"/ansible.cfg"_s);
    environment.insert(u"ANSIBLE_STDOUT_CALLBACK"_s, u"das_progress"_s);
    environment.insert(u"ANSIBLE_LOCAL_TEMP"_s, m_folder + u"/tmp"_s);
    environment.insert(u"ANSIBLE_NOCOLOR"_s, u"1"_s);
    environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s); // Ansible refuses other encodings.
    m_process.setProcessEnvironment(environment);
    m_process.setWorkingDirectory(m_folder);
    // Run Ansible in its own session, so that Ctrl-C in the terminal does not kill it or ssh in the
    // middle of a step.
    m_process.setChildProcessModifier([] { ::setsid(); });
    m_process.start(program, QStringList(u"--inventory=batch/inventory.yml"_s) +
                                 QStringList(kMaxBatchesPerAnsibleProcess, u"step.yml"_s));
    if (!m_process.waitForStarted())
        return fail(m_process.errorString(), program);
    return {};
}

/// Kills Ansible together with its forks and their ssh processes.
void AnsibleRunner::killProcess()
{
    if (m_process.state() == QProcess::NotRunning)
        return;
    ::kill(-static_cast<pid_t>(m_process.processId()), SIGKILL);
    m_process.waitForFinished();
}

} // namespace das
