#include "probe/databases/databaseclient.h"
#include "probe/databases/preparation.h"
#include "probe/probecatalog.h"
#include "probe/services.h"

#include <QObject>

namespace das {

class ServicesPlugin : public QObject, public Services {
    Q_OBJECT
    Q_PLUGIN_METADATA(IID "io.github.das_setup.Services")
    Q_INTERFACES(das::Services)

public:
    const QList<Probe> &probes() const override { return probeCatalog(); }
    QList<ProbeTask> tasks(const ProbeInput &input, const QStringList &only) const override
    {
        return probeTasks(input, only);
    }
    bool makesDatabases(const DatabaseType &type) const override
    {
        return clientOf(type).create != nullptr;
    }
    Result<QStringList> createDatabases(const ProbeInput &input, std::chrono::milliseconds budget,
                                        const CancelCheck &isCancelled) const override
    {
        return createMissingDatabases(input, budget, isCancelled);
    }
    Result<QStringList> createTables(const ProbeInput &input, const TableScripts &scripts,
                                     const CancelCheck &isCancelled) const override
    {
        return createMissingTables(input, scripts, isCancelled);
    }
};

} // namespace das

#include "servicesplugin.moc"
