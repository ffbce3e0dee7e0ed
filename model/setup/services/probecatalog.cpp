#include "setup/services/probecatalog.h"

namespace das {

const QList<Probe> &probeCatalog()
{
    static const QList<Probe> probes{databaseProbe(), zooKeeperProbe(), hbaseProbe(),
                                     hdfsProbe(),     svnProbe(),       hostsProbe()};
    return probes;
}

QList<ProbeTask> probeTasks(const ProbeInput &input, const QStringList &selectedProbeNames)
{
    QList<ProbeTask> tasks;
    for (const Probe &probe : probeCatalog()) {
        // Selecting the HBase test also selects the ZooKeeper test, because the HBase servers are
        // found through ZooKeeper.
        const bool isImpliedByHBaseTest =
            probe.name == kZooKeeperProbeName && selectedProbeNames.contains(kHBaseProbeName);
        if (selectedProbeNames.isEmpty() || selectedProbeNames.contains(probe.name) ||
            isImpliedByHBaseTest)
            tasks.append(probe.tasks(input));
    }
    return tasks;
}

} // namespace das
