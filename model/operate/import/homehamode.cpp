#include "operate/import/importedhome.h"

#include "base/plan/storedplan.h"
#include "base/profile/ports.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns true if a node on another host has `address` too, as an address or as a name.
bool isAddressOfOtherHost(const ImportState &state, const ImportedInstallation &home,
                          const QString &address)
{
    const NodePlan &own = state.plan.nodes[home.nodeIndex];
    const auto hasName = [&address](const NodePlan &node) {
        return QStringList{node.ip, node.hostName, node.managementHostName}.contains(
            address, Qt::CaseInsensitive);
    };
    return std::ranges::any_of(state.homes, [&](const ImportedInstallation &other) {
        const NodePlan &node = state.plan.nodes[other.nodeIndex];
        return node.ip != own.ip && ((hasName(node) && !hasName(own)) ||
                                     other.names.haAddresses.values().contains(address));
    });
}

/// Returns the addresses of the node's HA mode that differ from the one that it announces.
QMap<QString, QString> secondAddresses(const ImportState &state, const ImportedInstallation &home)
{
    QMap<QString, QString> addresses = home.names.haAddresses;
    for (const QString &id : addresses.keys(state.plan.nodes[home.nodeIndex].ip))
        addresses.remove(id);
    return addresses;
}

bool hasWrongAddress(const ImportState &state, const ImportedInstallation &home)
{
    return std::ranges::any_of(secondAddresses(state, home).values(), [&](const QString &address) {
        return isAddressOfOtherHost(state, home, address);
    });
}

/// Returns the entries of NodePlan::importedSettings for the ports that are not the original ones.
QStringList ownHaPorts(const ImportState &state, const ImportedInstallation &home)
{
    QStringList settings;
    for (const PortTemplate &original : state.profile.ports) {
        const EffectivePort port{original.id, original.number, {}, {}};
        const int number = home.settingValue(port.settingId()).text.toInt();
        if (home.isHaWorker && original.isMovable && isValidPortNumber(number) &&
            number != original.number)
            settings.append(port.settingId() + u'=' + QString::number(number));
    }
    return settings;
}

} // namespace

void importHaSettings(ImportState &state)
{
    bool haveHostsSecondAddresses = false;
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        const QMap<QString, QString> addresses = secondAddresses(state, home);
        if (addresses.isEmpty() || hasWrongAddress(state, home))
            continue;
        haveHostsSecondAddresses = true;
        state.addIssue(
            home, home.settingValue(addresses.firstKey()).place,
            {u"import.ha.second-address"_s,
             Text::tr("%1 announces %2, but its HA mode listens on %3")
                 .arg(home.id, state.plan.nodes[home.nodeIndex].ip, addresses.first()),
             Text::tr("Both addresses stay, unless you change the node's address in the plan."),
             Text::tr("Check that the host has the address of the HA mode"), Severity::Hint});
    }
    // Only receivers show a second address, but the other hosts are in the same network.
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        QStringList settings = ownHaPorts(state, home);
        if (haveHostsSecondAddresses && !hasWrongAddress(state, home)) {
            settings.append(kAnnouncedAddressKey + u'=' + state.plan.nodes[home.nodeIndex].ip);
            if (const QMap<QString, QString> own = secondAddresses(state, home); !own.isEmpty())
                settings.append(kSecondAddressKey + u'=' + own.first());
        }
        NodePlan &node = state.plan.nodes[home.nodeIndex];
        // Without any worker, a presenter has nothing to present, and is a mistake.
        if (home.names.isPresenter && node.roles.testFlag(Role::Receiver) &&
            std::ranges::any_of(state.homes, &ImportedInstallation::isHaWorker)) {
            settings.append(presenterSetting(node));
            state.addIssue(
                home, home.eventProcessorMode.place,
                {u"import.ha.presenter"_s, Text::tr("%1 is a presenter in HA mode").arg(home.id),
                 Text::tr("It never processes events, so it cannot take over from a worker. "
                          "It stays a presenter, unless you change its roles."),
                 Text::tr("Send no events to it"), Severity::Hint});
        }
        node.importedSettings = settings;
    }
}

} // namespace das
