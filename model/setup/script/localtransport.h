#pragma once

#include "setup/script/transport.h"

namespace das {

/// Runs commands on this computer as the current user. It ignores their host, user and privilege.
class LocalTransport final : public Transport {
public:
    QList<HostResult> run(const QList<HostCommand> &commands,
                          const CancelCheck &isCancelled) override;
};

} // namespace das
