#pragma once

#include <QStringList>
#include <QTemporaryDir>

namespace das::test {

/// A fake JDK whose `java` (standinjava.py) simulates the servers of a cluster. Any user can run
/// it. The servers open their ports, so a test should have a network of its own. The destructor
/// kills the servers that are still running.
class StandInJava {
public:
    StandInJava();
    ~StandInJava();

    /// Returns the folder to use as JAVA_HOME.
    QString home() const { return m_folder.path(); }

    /// Returns the installation folders of the started servers, in the order of their starts.
    QStringList startedServerFolders() const;
    /// Returns the server starts and stops in chronological order. A start is listed as "+FOLDER"
    /// and a stop as "-FOLDER", where FOLDER is the server's installation folder. Its first commit
    /// to Subversion is listed as "=FOLDER".
    QStringList startStopHistory() const;
    /// Returns the server stops and starts since the last call, with only the last name of each
    /// folder, such as "-receiver2 +receiver2".
    QString takeStartsAndStops();
    /// Returns the process ID from wso2carbon.pid in the installation folder `home`, or 0 if there
    /// is none.
    static int serverProcessId(const QString &home);
    /// Kills the process `processId` if it is a server of this JDK, and removes it from the fake
    /// cluster. The ID of a server that has ended may belong to any other process by now.
    void killServer(int processId) const;
    /// Returns the number of running servers.
    int runningServerCount() const;
    /// Makes the fake server in the installation folder `home` fail whenever it starts. An empty
    /// `home` turns the failure off again. `faultName` is one of these values:
    /// - "port-taken": The server logs "Address already in use" and exits.
    /// - "alone": The server does not join the other servers.
    /// - "no-subversion": The server cannot reach Subversion until the failure is turned off.
    /// - "spark-worker": The server ends when another one stops, whose next start waits for it.
    /// - "slow-applications": The server deploys its Carbon applications long after its start.
    /// - "spark-application": The server loses Spark's application when another one stops.
    /// - "refused": The server logs an error and hangs if its database password starts with
    ///   "refused".
    ///
    /// Two more failures do not use this function. To cause one, create a file with its name in the
    /// installation folder, and write the number of affected starts into the file:
    /// - "dropouts": The server logs that its index shard is assigned to no cluster member.
    /// - "lost-joins": The server begins to join the group of indexers, and logs no shards.
    /// - "leaderless-starts": The server hangs while it looks for the leader of its cluster group.
    void injectServerFailure(const QString &faultName, const QString &home) const;
    /// Lets all Spark masters report no application, until `stopCount` servers have stopped.
    void loseSparkApplication(int stopCount) const;

private:
    QTemporaryDir m_folder;
    /// The number of server starts and stops that takeStartsAndStops() has already returned.
    qsizetype m_takenCount = 0;
};

} // namespace das::test
