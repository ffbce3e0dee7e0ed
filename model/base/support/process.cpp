#include "base/support/process.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace das {

using namespace Qt::StringLiterals;

qint64 readServerPid(const QString &pidFile)
{
    constexpr qint64 kMaxPidLength = 32;
    const QByteArray carbonHomeOptionPrefix = "-Dcarbon.home=";
    QFile file(pidFile);
    if (!file.open(QIODevice::ReadOnly))
        return 0;
    const qint64 processId = file.readLine(kMaxPidLength).trimmed().toLongLong();
    QFile commandLineFile(u"/proc/%1/cmdline"_s.arg(processId));
    if (processId <= 0 || !commandLineFile.open(QIODevice::ReadOnly))
        return 0;
    const QString home = QFileInfo(QFileInfo(pidFile).absolutePath()).canonicalFilePath();
    const QList<QByteArray> arguments = commandLineFile.readAll().split('\0');
    // Spark's executors have the option -Dcarbon.home too (facts: spark, executors).
    if (arguments.contains("org.apache.spark.executor.CoarseGrainedExecutorBackend"))
        return 0;
    const bool runsFromInstallationFolder =
        std::ranges::any_of(arguments, [&](const QByteArray &argument) {
            return argument.startsWith(carbonHomeOptionPrefix) &&
                   QFileInfo(QFile::decodeName(argument.mid(carbonHomeOptionPrefix.size())))
                           .canonicalFilePath() == home;
        });
    return runsFromInstallationFolder ? processId : 0;
}

} // namespace das
