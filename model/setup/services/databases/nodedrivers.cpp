#include "setup/services/databases/nodedrivers.h"

#include "base/pack/drivers.h"
#include "setup/change/baseline.h"

#include <QFileInfo>

#include <unistd.h>

namespace das {

namespace {

/// Returns the path under which the tests open `driver`. They run no jar that another user or the
/// sender of a copy controls. A generated bundle has neither the classes nor the version of its
/// jar.
QString pathForTest(const NodeDriver &driver)
{
    if (driver.folder.isEmpty())
        return driver.path;
    const QFileInfo jar(driver.folder + u'/' + driver.path);
    const bool mayRun = (jar.ownerId() == ::geteuid() || jar.ownerId() == 0) &&
                        !isCopyOfConfiguration(driver.folder) && !isGeneratedBundle(driver.path);
    return mayRun ? jar.filePath() : u"/dev/null/"_s + driver.name();
}

} // namespace

ProbeInput withNodeDrivers(ProbeInput input, const PackInspectionResults &packs)
{
    for (const DatabaseType &type : databaseTypes()) {
        for (const NodeDriver &driver : driversOfNodes(input.plan, type, packs))
            input.driversByType[type.name].append(pathForTest(driver));
    }
    for (const NodePlan &node : std::as_const(input.plan.nodes)) {
        const PackInspectionResult *files = jarSourceOf(input.plan, node, packs);
        input.nodeFilePaths.append(files == nullptr ? QString() : files->path);
    }
    input.nodeFilePaths.removeDuplicates();
    return input;
}

QStringList nodeDriverPaths(const ProbeInput &server)
{
    const DatabaseConnection &connection = server.plan.connection();
    return server.driversByType.value(connection.type->name, {connection.driverJar});
}

void tieToDrivers(ProbeFacts &facts, const ProbeInput &server)
{
    facts.judgedDrivers.emplace();
    for (const QString &path : nodeDriverPaths(server)) {
        if (!path.isEmpty())
            facts.judgedDrivers->append(path.section(u'/', -1));
    }
    facts.judgedDriverClass = server.plan.connection().driverClass;
}

DriverTest testNodeDrivers(const ProbeInput &server,
                           const std::function<DriverTest(const ProbeInput &)> &test)
{
    static const QList<State> bestToWorst{State::Passed, State::NotChecked, State::Warning,
                                          State::Error};
    const auto rank = [](const DriverTest &done) {
        return bestToWorst.indexOf(done.result.status);
    };
    std::optional<DriverTest> worst;
    bool wereAllRun = true;
    for (const QString &path : nodeDriverPaths(server)) {
        ProbeInput input = server;
        input.plan.connection().driverJar = path;
        const DriverTest done = test(input);
        wereAllRun = wereAllRun && done.result.facts.wasDriverRun;
        if (!worst || rank(done) > rank(*worst))
            worst = done;
        // After a failure, another sign-in could get the database user locked.
        if (done.result.status == State::Error)
            break;
    }
    DriverTest result = worst.value_or(DriverTest());
    result.result.facts.wasDriverRun = wereAllRun;
    tieToDrivers(result.result.facts, server);
    return result;
}

} // namespace das
