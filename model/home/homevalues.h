#pragma once

#include "home/readback.h"
#include "plan/clusterplan.h"

#include <span>

namespace das {

/// A database of the plan, found through what names its datasource.
struct KnownDatabase {
    Database Databases::*member; ///< nullptr: the node's own
    HomeValue (*reference)(const HomeFiles &files, const HomeValues &values);
    bool isByJndiName;
    bool isShared;           ///< by all nodes
    bool isOptional = false; ///< a home may do without
};
/// The node's own comes first: the others must not be the same.
std::span<const KnownDatabase> databaseRows();

bool isClustered(const HomeValues &values);
/// Whether the membership scheme is one such as that of a cloud. Multicast is what a pack has
/// before anybody chooses.
bool hasOwnScheme(const HomeValues &values);
/// Whether a container writes the node's address when it starts: until then a loopback one stands
/// there, and the nodes find each other by another scheme than lists (facts: clustering, members).
bool hasAddressOfStart(const HomeValues &values);

/// Whether the node runs the event processor in HA mode as a worker (facts: event processing,
/// modes).
bool isHaWorkerHome(const HomeFiles &files, const HomeValues &values);
/// Modes of the event processor that are enabled in front of HA: the first one counts.
QStringList modesBeforeHa(const HomeFiles &files);

/// A well-known member.
struct Member {
    QString endpoint; ///< "host:port"
    Place place;
};
/// Those of axis2.xml: the first list counts (facts: files, repeated elements).
QList<Member> membersOf(const HomeFiles &files);

/// The mode of the event processor that decides: the first that is enabled.
HomeValue eventProcessorMode(const HomeFiles &files);

/// A place where events or index data are kept.
struct Store {
    QString name;
    QString kind; ///< as in the plan, or the class where it is neither
    HomeValue implementation;
    HomeValue dataSource;
};
QList<Store> storesOf(const HomeValues &values, const ProductTraits &traits);

} // namespace das
