#pragma once

/// \file
/// Turns the connections of a plan into the rules of a firewall. Traffic within one host passes no
/// firewall, and has no rule.

#include "setup/drawing/topologystate.h"
#include "setup/topology/connections.h"

namespace das {

/// Returns the cells of the lines of ports.csv, without its headings.
QList<QStringList> firewallTable(const ClusterPlan &plan, const QList<Connection> &connections);

/// Returns ports.csv, with one line for each port and group of nodes. `state` has the encryption
/// that the tests have seen.
QByteArray portsCsv(const ProductProfile &profile, const ClusterPlan &plan,
                    const TopologyState &state = {});

inline const QString kChangedPortsFileName = u"ports-changed.csv"_s;
/// Returns the connections that ports.csv gains and loses, with a last column that says "add" or
/// "remove". The result is empty if there are none.
QByteArray changedPortsCsv(const ProductProfile &profile, const ClusterPlan &before,
                           const ClusterPlan &after);

} // namespace das
