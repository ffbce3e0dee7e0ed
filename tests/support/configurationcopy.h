#pragma once

#include "base/support/fileio.h"
#include "support/stock.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

namespace das::test {

/// Copies the configuration in `home` with the commands of the user's guide, and unpacks it as the
/// folder `copy`, which replaces an earlier one. Aborts on failure.
inline void copyConfiguration(const QString &home, const QString &copy)
{
    const QStringList blocks =
        QString::fromUtf8(
            readFile(projectRootFolder() + u"/resources/guide/existing-cluster.md"_s).value())
            .split(u"```sh"_s)
            .filter(u"tar -chzf"_s);
    const bool isIntegrator = QFileInfo::exists(home + u"/wso2/analytics"_s);
    const QTemporaryDir folder;
    QProcess shell;
    shell.setWorkingDirectory(folder.path());
    shell.start(
        u"sh"_s,
        {u"-ec"_s,
         u"DAS_HOME=$0\n%1\nrm -rf \"$1\"; mkdir -p \"$1\"; tar -xzf node1.tar.gz -C \"$1\""_s.arg(
             blocks.value(isIntegrator ? 1 : 0).section(u"```"_s, 0, 0)),
         home, copy});
    if (!shell.waitForFinished(-1) || shell.exitCode() != 0)
        qFatal("%s cannot be copied: %s", qPrintable(home),
               shell.readAllStandardError().constData());
}

} // namespace das::test
