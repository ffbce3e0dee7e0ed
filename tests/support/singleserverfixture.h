#pragma once

#include "base/pack/packsource.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "support/bundlescriptfixture.h"
#include "support/clirun.h"

#include <QTemporaryDir>

namespace das::test {

/// A test fixture with a plan for one server, its installation folder "home", and the sample pack.
class SingleServerFixture {
protected:
    void resetFixture()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "secret");
        m_folder = std::make_unique<QTemporaryDir>();
        for (const QString &file : samplePackFiles()) {
            for (const QString &folder : {u"home/"_s, u"pack/"_s})
                BundleScriptFixture::createFile(path(folder + file),
                                                samplePack()->read(file)->value().bytes);
        }
        m_plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        m_plan.pattern = Pattern::Custom;
        m_plan.source = path(u"pack"_s);
        m_plan.spark = {};
        m_plan.connection().host = u"a.example,b.example"_s;
        m_plan.nodes.resize(1);
        m_plan.nodes[0].home = path(u"home"_s);
    }

    QString path(const QString &name) const { return m_folder->filePath(name); }
    QByteArray configuration(const QString &name) const
    {
        return readFile(path(u"home/repository/conf/"_s + name)).value();
    }

    CliRun run(const QString &command, const QStringList &options) const
    {
        BundleScriptFixture::createFile(path(u"plan.dasplan"_s), planToJson(m_plan));
        return runCliCommand(QStringList{command, path(u"plan.dasplan"_s)} + options);
    }
    CliRun deploy(const QStringList &options = {}) const
    {
        return run(u"deploy"_s, QStringList{u"--local"_s, u"--yes"_s} + options);
    }
    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
};

} // namespace das::test
