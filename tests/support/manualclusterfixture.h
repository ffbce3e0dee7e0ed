#pragma once

#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/configurationcopy.h"
#include "support/exhaustive.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

namespace das::test {

/// A base class for tests that read existing nodes. The sample nodes look as if they were
/// configured by hand: they have settings that a plan does not describe, and no backup from
/// DAS Setup.
class ManualClusterFixture {
protected:
    static inline const QString kConfFolder = u"/repository/conf/"_s;
    static inline const QString kKeystore = u"/repository/resources/security/own.jks"_s;

    static void createFile(const QString &path, const QByteArray &bytes)
    {
        QDir().mkpath(QFileInfo(path).path());
        QVERIFY_OK(writeFile(path, bytes, kPublicFileMode));
    }

    static void appendToFile(const QString &path, const QByteArray &bytes)
    {
        createFile(path, readFile(path).value_or(QByteArray()) + bytes);
    }

    static CliRun runShell(const QStringList &arguments)
    {
        QProcess process;
        process.start(u"/bin/sh"_s, arguments);
        process.waitForFinished(-1);
        return {process.exitCode(), process.readAllStandardOutput(),
                process.readAllStandardError()};
    }

    /// Creates an empty folder, and sets the passwords. Call it from init().
    void resetFixture()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv(kDatabasePasswordVariable, "Old-Secret");
        qputenv(kSvnPasswordVariable, "Svn-Secret");
    }

    QString path(const QString &name) const { return m_folder->filePath(name); }
    QString home(const QString &node) const { return path(u"homes/"_s + node); }
    QString planFile() const { return path(u"found.dasplan"_s); }
    void savePlan() const { createFile(planFile(), planToJson(m_plan)); }

    QString copy(const QString &node) const { return path(u"copies/"_s + node); }
    void takeCopy(const QString &node) const { copyConfiguration(home(node), copy(node)); }

    void simulateManualSetup()
    {
        m_plan = samplePlanWithHomes(m_folder->path(),
                                     isExhaustiveRun() ? QStringList()
                                                       : QStringList{u"receiver1"_s, u"receiver2"_s,
                                                                     u"analyzer1"_s, u"indexer1"_s,
                                                                     u"dashboard"_s});
        m_plan.spark.symbolicLink = path(u"link"_s);
        savePlan();
        configureByHand(m_plan,
                        {{u"mysql.password"_s, qEnvironmentVariable(kDatabasePasswordVariable)},
                         {kSvnPasswordName, qEnvironmentVariable("DAS_SETUP_SVN_PASSWORD")}});
        for (const NodePlan &node : std::as_const(m_plan.nodes)) {
            const QByteArray nodeSecret = "Own-Secret-of-" + node.id.toUtf8();
            for (const QString &file :
                 {u"axis2/axis2.xml"_s, u"user-mgt.xml"_s, u"datasources/master-datasources.xml"_s})
                appendToFile(node.home + kConfFolder + file,
                             "<!-- <password>" + nodeSecret + "</password> -->");
            createFile(node.home + kKeystore, QByteArray("key\0store", 9));
        }
    }

    void importCopies()
    {
        QStringList importArguments{u"import"_s, u"--out"_s, planFile()};
        for (const NodePlan &node : std::as_const(m_plan.nodes)) {
            takeCopy(node.id);
            importArguments.append(copy(node.id));
        }
        const CliRun run = runCliCommand(importArguments);
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        m_plan = planFromJson(readFile(planFile()).value(), planFile()).value();
        m_plan.spark.symbolicLink = path(u"link"_s);
    }

    /// Saves the plan, creates the bundles, and unzips the bundle of `node` into a folder with that
    /// name.
    void createAndUnzipBundle(const QString &node) const
    {
        savePlan();
        const CliRun run = runCliCommand({u"bundle"_s, planFile(), u"--out"_s, path(u"zips"_s)});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QDir(path(node)).removeRecursively();
        QCOMPARE(QProcess::execute(
                     u"unzip"_s, {u"-q"_s, path(u"zips/%1.zip"_s.arg(node)), u"-d"_s, path(node)}),
                 0);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
};

} // namespace das::test
