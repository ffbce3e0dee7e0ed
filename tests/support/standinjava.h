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
    /// Returns the events in chronological order: "+FOLDER" when the server of an installation
    /// folder finished starting, and "-FOLDER" when it was stopped.
    QStringList history() const;
    /// Returns the process ID of the latest server in the installation folder `home`, or 0.
    static int serverProcessId(const QString &home);
    /// Returns the number of running servers.
    int runningServerCount() const;
    /// Injects `fault` into later starts of the server in `home`. An empty `home` clears the fault.
    ///
    /// With "port-taken", the server exits. With "alone", the server forms a separate cluster. With
    /// "refused", it logs a database error and hangs if its password starts with "refused".
    void setFault(const QString &fault, const QString &home) const;

private:
    QTemporaryDir m_folder;
};

} // namespace das::test
