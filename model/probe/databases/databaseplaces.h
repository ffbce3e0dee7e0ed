#pragma once

#include "plan/databases.h"
#include "probe/probe.h"

namespace das {

/// Of a server that has several for fail-over.
enum class HostsAsked : quint8 { All, First };

/// What is asked of each server, as if the plan had no other.
QList<ProbeInput> inputsByServer(const ProbeInput &input, HostsAsked asked);

/// Of a product that nobody knows, an empty one.
const ProductProfile &profileOf(const ProbeInput &input);
/// The password of the account of such an input.
QString passwordOf(const ProbeInput &input);
/// All passwords, to be masked in messages.
QStringList passwordsOf(const ProbeInput &input);

/// What the plan opens for one purpose on such a server.
struct DatabasePlace {
    QString purpose; ///< key in the plan: "users"; "local" for each node's own
    QString database;
    QString url;    ///< of the datasource
    QString schema; ///< empty: the first that the account finds
    QString user;
    QString password;
    TableSource tables = TableSource::ServerScript;
};
QList<DatabasePlace> databasePlaces(const ProbeInput &input);

} // namespace das
