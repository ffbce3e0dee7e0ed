#pragma once

#include "support/result.h"

#include <QStringList>

namespace das {

/// Host settings, such as JAVA_HOME and timeouts, that are read from a YAML file instead of the
/// plan. resources/ansible/settings.yml documents the corresponding Ansible variables.
struct HostSettings {
    /// The JAVA_HOME for the server. If it is empty, the default Java of the user who runs the
    /// server is used.
    QString javaHome = {};
    /// The accepted Java versions. If the list is empty, those that the product supports are
    /// accepted.
    QStringList acceptedJavaVersions = {};
    bool isHostCheckEnabled = true;
    bool installsService = true;
    /// True if the nodes are installed on this computer and are inspected without SSH. The caller
    /// sets this member; it is not read from the settings file.
    bool areNodesInstalledLocally = false;
    int freeMegabytes = 1024;
    /// The path of the hosts file, or empty to leave that file unchanged.
    QString hostsFile = u"/etc/hosts"_s;
    int timeoutSeconds = 600; ///< The time limit for a server to start, join the cluster or stop.
};

/// Reads the das_* variables of a YAML file. An empty path gives the defaults. Fails if the file
/// cannot be read or a value has the wrong type.
Result<HostSettings> readHostSettings(const QString &file);

} // namespace das
