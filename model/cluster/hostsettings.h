#pragma once

#include "support/result.h"

#include <QStringList>

namespace das {

/// The settings for the hosts that are not part of a plan. resources/ansible/settings.yml describes
/// them under their names as Ansible variables.
struct HostSettings {
    /// The JAVA_HOME. If it is empty, the Java of the server's user is used.
    QString javaHome = {};
    /// The accepted Java versions. If the list is empty, those that the product supports are
    /// accepted.
    QStringList javaVersions = {};
    bool isHostCheckEnabled = true;
    bool installsService = true;
    /// True to inspect the folders on this computer, without SSH. No settings file sets this.
    bool areOnThisComputer = false;
    int freeMegabytes = 1024;
    /// The path of the hosts file, or empty to leave that file unchanged.
    QString hostsFile = u"/etc/hosts"_s;
    int timeoutSeconds = 600; ///< The time limit for a server to start, join the cluster or stop.
};

/// Reads the das_* variables of a YAML file. An empty path gives the defaults. Fails if the file
/// cannot be read or a value has the wrong type.
Result<HostSettings> readHostSettings(const QString &file);

} // namespace das
