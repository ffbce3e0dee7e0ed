#pragma once

#include "cli/frame/cli.h"
#include "support/localpair.h"

#include <QTest>

namespace das::test {

/// A test fixture with a pair whose settings change through deployments and bundles.
class WithdrawalFixture {
protected:
    static inline const QString kAnalyticsFile = u"analytics/analytics-config.xml"_s;
    static inline const QString kLauncherFile = u"../../bin/wso2server.sh"_s;
    static inline const QByteArray kPurgingOn = "<purging-enable>true<";

    void resetFixture()
    {
        qputenv(kDatabasePasswordVariable, "mysql-Passw0rd");
        m_pair = std::make_unique<LocalPair>();
        m_pair->addLaunchers();
        m_pair->plan.spark.symbolicLink = m_pair->path(u"link"_s);
    }

    void deploy(const QStringList &options = {}) const
    {
        const CliRun run = m_pair->run(u"deploy"_s, QStringList(u"--local"_s) + options);
        QVERIFY2(run.exitCode == ExitDone, (run.err + run.out).constData());
    }

    /// Creates the bundles, and installs that of `node`. Returns the exit code of node.sh.
    int installBundle(const QString &node) const
    {
        QDir(m_pair->path(u"out"_s)).removeRecursively();
        QFile::remove(m_pair->path(u"link"_s)); // Both nodes are on this computer.
        if (const CliRun run = m_pair->run(u"bundle"_s, {u"--out"_s, m_pair->path(u"out"_s)});
            run.exitCode != ExitDone)
            qFatal("%s", run.err.constData());
        return QProcess::execute(
            u"sh"_s,
            {u"-c"_s,
             u"cd \"$0\" && unzip -q \"$1.zip\" -d x && sh x/das-setup/node.sh install --home \"$2\""_s,
             m_pair->path(u"out"_s), node, m_pair->path(node)});
    }

    std::unique_ptr<LocalPair> m_pair;
};

} // namespace das::test
