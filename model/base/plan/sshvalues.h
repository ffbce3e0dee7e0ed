#pragma once

/// \file
/// Decides which values may be passed to ssh and sudo. A plan can come from another person, so only
/// known characters are accepted (facts: launcher, ssh settings). SshTransport and the rules of
/// `check` use this function.

#include "base/plan/clusterplan.h"

namespace das {

/// A value that must not be passed to ssh.
struct InvalidSshValue {
    QString planKey; ///< The setting, such as "ssh/user". Empty for the address of a host.
    QString message; ///< A translated sentence that quotes the value.
    QString remedy;  ///< A translated sentence that lists the accepted characters.
};

/// Returns the invalid values among the settings `ssh` and the addresses `hosts`. An empty value is
/// valid, because it means that the setting is not used.
QList<InvalidSshValue> findInvalidSshValues(const SshPlan &ssh, const QStringList &hosts = {});

} // namespace das
