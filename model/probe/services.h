#pragma once

#include "probe/probe.h"
#include "support/longwork.h"
#include "support/result.h"

#include <QtPlugin>

namespace das {

/// The scripts of a pack that make tables, by their paths below the folder of the analytics server.
using TableScripts = QHash<QString, QByteArray>;

/// What needs the client libraries of the services: databases, Subversion's, ZooKeeper's. Those
/// take longer to load than a window takes to open, so all of it is in a plugin.
class Services {
public:
    Services() = default;
    virtual ~Services() = default;
    Q_DISABLE_COPY_MOVE(Services)

    /// probeCatalog()
    virtual const QList<Probe> &probes() const = 0;
    /// probeTasks()
    virtual QList<ProbeTask> tasks(const ProbeInput &input, const QStringList &only) const = 0;
    /// Whether the databases of such a server are made from here; else its administrator does it.
    virtual bool makesDatabases(const DatabaseType &type) const = 0;
    /// createMissingDatabases()
    virtual Result<QStringList> createDatabases(const ProbeInput &input,
                                                std::chrono::milliseconds budget,
                                                const CancelCheck &isCancelled) const = 0;
    /// createMissingTables()
    virtual Result<QStringList> createTables(const ProbeInput &input, const TableScripts &scripts,
                                             const CancelCheck &isCancelled) const = 0;
};

/// The plugin of the program, which is loaded by the first call and stays. An error names the file
/// that cannot be loaded.
const Result<const Services *> &services();

} // namespace das

Q_DECLARE_INTERFACE(das::Services, "io.github.das_setup.Services")
