#pragma once

#include "probe/relay.h"

#include <QString>

namespace das {

/// An HTTP proxy that leads to one server only. libsvn's HTTP client goes through it: the request
/// still names the host, which certificates and virtual hosts need.
std::unique_ptr<Relay> svnRelay(const QString &address, int port);

} // namespace das
