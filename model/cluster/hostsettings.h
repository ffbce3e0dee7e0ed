#pragma once

#include "support/result.h"

#include <QStringList>

namespace das {

/// The settings for the hosts that are not part of a plan. resources/ansible/settings.yml describes
/// them under their names as Ansible variables.
struct HostSettings {
    QString javaHome = {};         ///< Empty selects the Java of the server's user.
    QStringList javaVersions = {}; ///< Empty selects the versions that the product supports.
    bool checksHosts = true;
    bool installsService = true;
    /// True to inspect the folders on this computer, without SSH. No settings file sets this.
    bool areOnThisComputer = false;
    int freeMegabytes = 1024;
    QString hostsFile = u"/etc/hosts"_s; ///< Empty if the hosts file is left alone.
    int timeoutSeconds = 600;            ///< The time for a server to start, join or stop.
};

/// Reads the das_* variables of a YAML file. An empty path gives the defaults. Fails if the file
/// cannot be read or a value has the wrong type.
Result<HostSettings> readHostSettings(const QString &file);

} // namespace das
