#pragma once

#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "support/clirun.h"
#include "support/standinpack.h"
#include "support/stock.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace das::test {

/// A test fixture for a two-node cluster on this computer. It creates the cluster plan, and a
/// temporary folder with the product pack and one installation folder for each node. It uses WSO2's
/// original files if they are available, and small imitations otherwise.
struct LocalPair {
    explicit LocalPair(const QString &product = u"wso2das-3.1.0"_s)
        : plan(samplePlan(Pattern::MinimumHa, product)),
          configuration(StandInPack(product).configurationFolder())
    {
        plan.source = unpack(u"pack"_s);
        plan.deploymentSync = {};
        for (NodePlan &node : plan.nodes)
            node.home = unpack(node.id);
    }

    /// Copies an unmodified WSO2 product into the temporary subfolder `name`, and returns its path.
    QString unpack(const QString &name) const
    {
        const QString original = unpackedPacksFolder() + u'/' + plan.product;
        const bool isInstallationCreated =
            QFileInfo(original).isDir()
                ? QProcess::execute(u"cp"_s,
                                    {u"-r"_s, u"--no-preserve=mode"_s, original, path(name)}) == 0
                : StandInPack(plan.product).writeTo(path(name)).has_value();
        if (!isInstallationCreated)
            qFatal("The product pack cannot be unpacked.");
        return path(name);
    }
    /// Adds a stand-in for the launcher to the pack and to the nodes. WSO2's original files, which
    /// the tests have, do not include it.
    void addLaunchers() const
    {
        const QString launcher = profileById(plan.product)->launcher;
        const QByteArray script = bytesOrEmpty(StandInPack(plan.product), launcher);
        for (const QString &name : {u"pack"_s, u"node1"_s, u"node2"_s}) {
            const QFileInfo file(path(name + u'/' + launcher));
            if (!file.dir().mkpath(u"."_s) || !writeFile(file.filePath(), script, kPublicFileMode))
                qFatal("The launcher cannot be added.");
        }
    }
    QString path(const QString &name) const { return folder.filePath(name); }
    /// Returns the content of a file in the configuration folder of `node`.
    QByteArray file(const QString &name, const QString &node = u"node1"_s) const
    {
        return readFile(path(node + u'/' + configuration + u'/' + name)).value_or(QByteArray());
    }
    /// Replaces each match of `pattern` in a configuration file of the first two nodes.
    void edit(const QString &name, const QString &pattern, const QString &replacement) const
    {
        for (const QString &node : {u"node1"_s, u"node2"_s}) {
            const QRegularExpression expression(pattern,
                                                QRegularExpression::DotMatchesEverythingOption);
            QString text = QString::fromLatin1(file(name, node));
            if (!text.contains(expression) ||
                !writeFile(path(node + u'/' + configuration + u'/' + name),
                           text.replace(expression, replacement).toLatin1(), kPublicFileMode))
                qFatal("%s cannot be edited at %s.", qPrintable(name), qPrintable(pattern));
        }
    }
    /// Saves the plan to a file, and runs the das-setup subcommand `command` with that file.
    CliRun run(const QString &command, const QStringList &options = {}) const
    {
        if (!writeFile(path(u"pair.dasplan"_s), planToJson(plan), kPublicFileMode))
            qFatal("The plan cannot be saved.");
        return runCliCommand(QStringList{command, path(u"pair.dasplan"_s)} + options);
    }
    CliRun deploy() const { return run(u"deploy"_s, {u"--local"_s}); }
    /// Configures the installation folders and removes DAS Setup's own folders, to simulate a
    /// manual setup.
    void simulateManualSetup() const
    {
        if (const CliRun deployment = deploy(); deployment.exitCode != 0)
            qFatal("%s", deployment.err.constData());
        for (const NodePlan &node : plan.nodes) {
            for (const QString &name : QDir(node.home).entryList({u"das-setup*"_s}))
                QDir(node.home + u'/' + name).removeRecursively();
            QFile::remove(node.home + u"/START-HERE.txt"_s);
            QFile::remove(node.home + u"/UPDATE.txt"_s);
        }
    }
    /// Replaces the plan with the one that `das-setup import` creates from `sources`.
    CliRun import(const QStringList &sources = {u"node1"_s, u"node2"_s})
    {
        const QString planFile = path(u"imported.dasplan"_s);
        QStringList arguments{u"import"_s, u"--product"_s, plan.product, u"--out"_s, planFile};
        for (const QString &source : sources)
            arguments.append(path(source));
        const CliRun result = runCliCommand(arguments);
        const Result<ClusterPlan> importedPlan =
            planFromJson(readFile(planFile).value_or(QByteArray()), planFile);
        if (!importedPlan)
            qFatal("%s", result.err.constData());
        plan = *importedPlan;
        return result;
    }

    QTemporaryDir folder;
    ClusterPlan plan;
    QString configuration;
};

} // namespace das::test
