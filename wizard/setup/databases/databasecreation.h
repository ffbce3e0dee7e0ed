#pragma once

#include "base/support/progresscallbacks.h"
#include "base/support/result.h"
#include "setup/services/probe.h"

#include <QFutureWatcher>

#include <functional>

namespace das {

class PlanSession;

/// Creates the plan's missing databases in a worker thread. The destructor cancels the work and
/// waits for the thread.
class DatabaseCreation : public QObject {
    Q_OBJECT

public:
    /// Receives the name of each database before its tables are created.
    using DatabaseCallback = std::function<void(const QString &database)>;
    /// A function that creates the databases and returns their names. It fails if a database or its
    /// tables cannot be created. It must return soon after `isCancelled` returns true.
    using DatabaseCreator =
        std::function<Result<QStringList>(const ProbeInput &input, const CancelCheck &isCancelled,
                                          const DatabaseCallback &onDatabaseStarted)>;

    explicit DatabaseCreation(PlanSession &session, QObject *parent = nullptr);
    ~DatabaseCreation() override;
    /// Replaces the function that creates the databases, so that tests need no database server.
    void setDatabaseCreator(const DatabaseCreator &databaseCreator)
    {
        m_databaseCreator = databaseCreator;
    }

    /// Starts creating the databases with the current plan and passwords. Does nothing if a
    /// creation is already running.
    void start();
    /// Returns a sentence that names the current step. It is empty unless a creation is running.
    const QString &progressText() const { return m_progressText; }
    bool isRunning() const { return !m_progressText.isEmpty(); }

signals:
    /// Emitted when progressText() changes, including at the start and at the end.
    void progressChanged();
    /// Emitted with the names of the created databases, or with the error that stopped the work.
    void finished(const das::Result<QStringList> &createdDatabases);

private:
    void setProgressText(const QString &text);

    PlanSession &m_session;
    DatabaseCreator m_databaseCreator;
    QString m_progressText;
    QFutureWatcher<Result<QStringList>> m_creationWatcher;
};

} // namespace das
