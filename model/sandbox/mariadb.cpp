#include "sandbox/mariadb.h"

#include "base/support/text.h"

#include <QDir>
#include <QTemporaryDir>

#include <unistd.h>

namespace das {

namespace {

QStringList commonMariaDbOptions(const QString &dataFolder)
{
    // Give each server its own --tmpdir. When MariaDB starts, it deletes all temporary tables in
    // that folder, even those of other running servers.
    return {u"--no-defaults"_s,
            u"--datadir="_s + dataFolder,
            u"--tmpdir="_s + dataFolder,
            u"--innodb-buffer-pool-size=32M"_s,
            u"--innodb-log-file-size=16M"_s,
            u"--innodb-flush-log-at-trx-commit=0"_s};
}

} // namespace

Result<> createMariaDbData(const QString &dataFolder, const QStringList &options,
                           const CancelCheck &isCancelled)
{
    if (QFile::exists(dataFolder))
        return {};
    const QTemporaryDir stagingFolder(dataFolder);
    if (!stagingFolder.isValid())
        return fail(stagingFolder.errorString(), dataFolder);
    // With --force, the installation works even if the local host name does not resolve.
    const QStringList arguments = commonMariaDbOptions(stagingFolder.path()) +
                                  QStringList{u"--force"_s, u"--skip-test-db"_s} + options;
    return runToCompletion(u"mariadb-install-db"_s, arguments, isCancelled)
        .and_then([&]() -> Result<> {
            if (!QDir().rename(stagingFolder.path(), dataFolder))
                return fail(Text::tr("cannot be created"), dataFolder);
            return {};
        });
}

LocalServerCommand mariaDbCommand(const QString &dataFolder, int port, const QString &logFile)
{
    // An empty --socket turns off the Unix socket. A socket path may have at most 107 bytes, which
    // a path in the data folder could exceed.
    QStringList options{u"--socket="_s, u"--bind-address=127.0.0.1"_s, u"--port=%1"_s.arg(port),
                        u"--skip-name-resolve"_s, u"--skip-log-bin"_s};
    // MariaDB refuses to run as root unless it is given --user=root.
    if (::geteuid() == 0)
        options.append(u"--user=root"_s);
    return {u"mariadbd"_s, commonMariaDbOptions(dataFolder) + options, port, logFile, true};
}

} // namespace das
