#include "support/serverprocess.h"

#include "sandbox/localserver.h"

namespace das::test {

using namespace Qt::StringLiterals;

QString findProgram(const QString &name)
{
    return das::findProgram(name);
}

ServerProcess::ServerProcess() : m_server(std::make_unique<LocalServer>()) {}

ServerProcess::~ServerProcess() = default;

void ServerProcess::writeFile(const QString &name, const QByteArray &bytes) const
{
    QFile file(path(name));
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
        qFatal("cannot write %s", qPrintable(file.fileName()));
}

void ServerProcess::setEnvironment(const QString &name, const QString &value)
{
    m_environment.insert(name, value);
}

bool ServerProcess::start(const QString &program, const QStringList &arguments, int port)
{
    return m_server->start({program, arguments, port, path(u"output.txt"_s), false, m_environment})
        .has_value();
}

void ServerProcess::kill()
{
    m_server->kill();
}

void ServerProcess::stop()
{
    m_server->stop();
}

qint64 ServerProcess::processId() const
{
    return m_server->processId();
}

QByteArray ServerProcess::output() const
{
    QFile file(path(u"output.txt"_s));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QByteArray runProgram(const QString &program, const QStringList &arguments, const QByteArray &input)
{
    QProcess process;
    process.start(findProgram(program), arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(60'000) || process.exitCode() != 0) {
        qWarning("%s: %s%s", qPrintable(program), process.readAllStandardError().constData(),
                 process.readAllStandardOutput().constData());
        return {};
    }
    return process.readAllStandardOutput();
}

} // namespace das::test
