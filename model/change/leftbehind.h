#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "profile/facts.h"

namespace das {

/// Whether two JDBC URLs lead to one server.
bool isSameServer(const QString &url, const QString &other);

/// Sentences on what `changes` do not reach although it holds an address or a password that they
/// replace elsewhere: datasources and user stores of the administrator, addresses to bind to.
QStringList leftBehind(const ProductProfile &profile, const PackSource &pack, const Facts &facts,
                       const HomeNames &names, const NodeChanges &changes);

} // namespace das
