#include "setup/services/probescope.h"

#include "base/plan/planvalues.h"
#include "setup/services/probecatalog.h"

namespace das {

ProbeScope probeScope(ServiceId id, const ProbeInput &input)
{
    const Service &service = serviceWithId(id);
    const auto isTested = [id](const Setting &setting) { return setting.testedBy.testFlag(id); };
    ProbeScope scope{
        .plan = withOnlySettings(input.plan, isTested), .secrets = {}, .addresses = {}};
    if (service.testedPasswords != nullptr) {
        scope.secrets = input.secrets;
        scope.secrets.removeIf([names = service.testedPasswords(input.plan)](auto entry) {
            return !names.contains(entry.key());
        });
    }
    if (service.hosts != nullptr) {
        scope.addresses = plannedHostAddresses(input.plan);
        scope.addresses.removeIf([hosts = service.hosts(input.plan).join(u' ')](auto entry) {
            return !hosts.contains(entry.key().text(), Qt::CaseInsensitive);
        });
    }
    return scope;
}

QStringList requiredPasswordNames(ServiceIds services, const ClusterPlan &plan)
{
    QStringList names;
    for (const Service &service : allServices()) {
        if (services.testFlag(service.id) && service.requiredPasswords != nullptr)
            names += service.requiredPasswords(plan);
    }
    return names;
}

QString firstMissingPasswordName(ServiceId id, const ProbeInput &input)
{
    QStringList names = requiredPasswordNames(id, input.plan);
    names.removeIf([&input](const QString &name) { return input.secrets.contains(name); });
    return names.value(0);
}

QList<PlannedSignIn> plannedSignIns(ServiceId id, const ProbeInput &input)
{
    const Service &service = serviceWithId(id);
    return service.signIns == nullptr ? QList<PlannedSignIn>() : service.signIns(input);
}

} // namespace das
