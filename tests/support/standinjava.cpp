#include "support/standinjava.h"

#include "base/support/fileio.h"
#include "support/stock.h"

#include <QDir>

#include <csignal>
#include <sys/stat.h>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kWorldWritableMode = 0777;

QStringList readLines(const QString &file)
{
    const Result<QByteArray> bytes = readFile(file);
    return bytes ? QString::fromUtf8(*bytes).split(u'\n', Qt::SkipEmptyParts) : QStringList();
}

} // namespace

StandInJava::StandInJava()
{
    QDir(home()).mkdir(u"bin"_s);
    QDir(home()).mkdir(u"members"_s);
    const QString java = m_folder.filePath(u"bin/java"_s);
    QFile::copy(testSourcesFolder() + u"/support/standinjava.py"_s, java);
    for (const QString &path : {home(), m_folder.filePath(u"members"_s), java})
        ::chmod(qPrintable(path), kWorldWritableMode);
}

StandInJava::~StandInJava()
{
    for (const QString &pid : QDir(m_folder.filePath(u"members"_s)).entryList(QDir::Files))
        killServer(pid.toInt()); // A failed test may have left servers running.
}

void StandInJava::killServer(int processId) const
{
    QFile arguments(u"/proc/%1/cmdline"_s.arg(processId));
    if (arguments.open(QIODevice::ReadOnly) &&
        arguments.readAll().contains(QFile::encodeName(home())))
        ::kill(processId, SIGKILL);
    QDir folder(home());
    folder.remove(u"members/%1"_s.arg(processId));
    for (const QString &receiver : folder.entryList({u"receiver-*-%1"_s.arg(processId)}))
        folder.remove(receiver);
}

QStringList StandInJava::startedServerFolders() const
{
    return readLines(m_folder.filePath(u"starts"_s));
}

QStringList StandInJava::startStopHistory() const
{
    return readLines(m_folder.filePath(u"history"_s));
}

QString StandInJava::takeStartsAndStops()
{
    QStringList events = startStopHistory().mid(m_takenCount);
    m_takenCount += events.size();
    for (QString &event : events)
        event = event.first(1) + event.section(u'/', -1);
    return events.join(u' ');
}

int StandInJava::serverProcessId(const QString &home)
{
    return readLines(home + u"/wso2carbon.pid"_s).value(0).toInt();
}

int StandInJava::runningServerCount() const
{
    return int(QDir(m_folder.filePath(u"members"_s)).entryList(QDir::Files).size());
}

void StandInJava::injectServerFailure(const QString &faultName, const QString &home) const
{
    if (!writeFile(m_folder.filePath(faultName), home.toUtf8(), kPublicFileMode))
        qFatal("cannot set the fault");
}

void StandInJava::loseSparkApplication(int stopCount) const
{
    injectServerFailure(u"lost-application"_s, QString::number(stopCount));
    // The servers count down in this file, and may run as another user.
    ::chmod(qPrintable(m_folder.filePath(u"lost-application"_s)), kWorldWritableMode);
}

} // namespace das::test
