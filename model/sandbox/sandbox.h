#pragma once

/// \file
/// Runs a cluster on this computer, so that a user can try DAS Setup without any server. Nothing is
/// simulated. `das-setup sandbox` and the wizard's Start page use the Sandbox class.

#include "sandbox/localserver.h"
#include "sandbox/sandboxnodes.h"
#include "setup/change/deploymentinput.h"

#include <QLockFile>

namespace das {

struct SandboxOptions {
    /// The sandbox folder. It must be missing, be empty, or contain an earlier sandbox.
    QString folder;
    /// The path of the product pack (the zip from WSO2). If it is empty, a new sandbox uses the
    /// built-in sample pack, which contains no runnable server.
    QString pack = {};
    /// Receives a progress message, such as "Creating the databases...", when each step begins.
    std::function<void(const QString &step)> reportStep = [](const QString &) {};
    CancelCheck isCancelled = [] { return false; };
};

/// Owns a MariaDB server and a Subversion server on 127.0.0.1, and a folder with a plan for them:
///
///     sandbox.dasplan    the plan, which keeps the user's changes from one start to the next
///     secrets.json       the generated passwords
///     NODE/              the installation folder of each node
///     servers/           the data and logs of the two servers
///
/// All servers stop when the object is destroyed or the program ends. Create, use and destroy the
/// object in one thread; its functions block.
class Sandbox {
public:
    explicit Sandbox(SandboxOptions options);

    /// Starts MariaDB and Subversion, creates the databases and unpacks the nodes' installation
    /// folders, but does not deploy the plan. If the product pack contains a runnable server, this
    /// function also downloads the missing jars.
    ///
    /// Fails if a required program is missing, if the folder holds other files or a running
    /// sandbox, if the plan or the product pack is unusable, or if one of the steps above fails.
    Result<> start();
    /// Starts the servers of the nodes, one after the other. Deploy the plan first. Fails as soon
    /// as a node cannot be started, or if the call is cancelled. The error names the node, the
    /// reason and the log file, and says if MariaDB or Subversion has ended.
    Result<> startNodes();
    /// Fails if the database server or the Subversion server has ended.
    Result<> checkDatabaseAndSvnRunning();

    const DeploymentInput &input() const { return m_input; }
    QString secretsFile() const { return m_options.folder + u"/secrets.json"_s; }
    /// Returns true if the product pack contains a WSO2 server that can be started. The built-in
    /// sample pack does not.
    bool packContainsServer() const { return m_packContainsServer; }

private:
    QString serverDataFolder() const { return m_options.folder + u"/servers"_s; }
    Result<> lockFolder();
    Result<> createPlan();
    Result<> readPlan();
    Result<> addMissingJarsToPlan();
    Result<> writePlanAndSecrets();
    Result<> startDatabaseAndSvn();
    Result<> createDatabases();
    Result<> unpackInstallationFolders();
    QString describeFailedStart(const NodePlan &node, const QString &reason);

    SandboxOptions m_options;
    DeploymentInput m_input;
    bool m_packContainsServer = false;
    // The order of these members matters. C++ destroys them in reverse order, so the nodes stop
    // before the database and Subversion servers that they use.
    std::optional<QLockFile> m_lock;
    LocalServer m_databaseServer;
    LocalServer m_subversionServer;
    SandboxNodes m_nodes;
};

} // namespace das
