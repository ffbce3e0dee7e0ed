#pragma once

#include <QStringList>
#include <QTemporaryDir>

namespace das::test {

/// A fake JDK whose `java` (standinjava.py) simulates the servers of a cluster. Any user can run
/// it. The destructor kills the servers that are still running.
class StandInJava {
public:
    StandInJava();
    ~StandInJava();

    /// Returns the folder to use as JAVA_HOME.
    QString home() const { return m_folder.path(); }

    /// Returns the installation folders of the started servers, in the order of their starts.
    QStringList startedServerFolders() const;
    /// Returns the server starts and stops in chronological order. A start is listed as "+FOLDER"
    /// and a stop as "-FOLDER", where FOLDER is the server's installation folder.
    QStringList startStopHistory() const;
    /// Returns the process ID from wso2carbon.pid in the installation folder `home`, or 0 if there
    /// is none.
    static int serverProcessId(const QString &home);
    /// Returns the number of running servers.
    int runningServerCount() const;
    /// Makes each fake server listen on `ports` when it next starts. A server binds to the IP
    /// address of its node, so all nodes must have different addresses.
    void setListeningPorts(const QList<int> &ports) const;
    /// Makes the server in the installation folder `home` misbehave from its next start on. To turn
    /// the fault off for all servers, pass an empty `home`. The values of `faultName` are:
    /// - "port-taken": The server exits.
    /// - "alone": The server forms a separate cluster.
    /// - "refused": The server logs an error and hangs if its database password starts with
    ///   "refused".
    ///
    /// To inject two other faults, create a file with one of these names in the installation
    /// folder. The number in the file says how many server starts are affected:
    /// - "dropouts": The indexer starts, but is not a member of its group.
    /// - "leaderless-starts": The start waits forever for the leader of a group.
    void injectServerFailure(const QString &faultName, const QString &home) const;

private:
    QTemporaryDir m_folder;
};

} // namespace das::test
