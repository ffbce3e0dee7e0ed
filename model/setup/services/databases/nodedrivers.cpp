#include "setup/services/databases/nodedrivers.h"

#include "base/pack/drivers.h"
#include "base/support/text.h"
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
    return input;
}

CheckResult judgeNodeDrivers(const ProbeInput &server,
                             const std::function<CheckResult(const ProbeInput &)> &check)
{
    static const QList<ProbeStatus> bestToWorst{ProbeStatus::Passed, ProbeStatus::Skipped,
                                                ProbeStatus::Warned, ProbeStatus::Failed};
    const DatabaseConnection &connection = server.plan.connection();
    std::optional<CheckResult> worst;
    QStringList names;
    for (const QString &path :
         server.driversByType.value(connection.type->name, {connection.driverJar})) {
        ProbeInput input = server;
        input.plan.connection().driverJar = path;
        // After a failure, another sign-in could get the database user locked.
        CheckResult result = worst && worst->status == ProbeStatus::Failed ? *worst : check(input);
        if (!path.isEmpty())
            names.append(path.section(u'/', -1));
        else if (result.status == ProbeStatus::Passed)
            result = {ProbeStatus::Skipped,
                      Text::tr("A node has no driver yet, or its jars are not on this computer"),
                      {},
                      result.details,
                      result.facts};
        if (!worst || bestToWorst.indexOf(result.status) > bestToWorst.indexOf(worst->status))
            worst = result;
    }
    CheckResult result = worst.value_or(CheckResult());
    result.facts.judgedDrivers = names;
    return result;
}

} // namespace das
