#pragma once

#include "services/probe.h"
#include "support/progresscallbacks.h"
#include "support/result.h"

#include <QFutureWatcher>
#include <QThreadPool>

#include <functional>

namespace das {

class PlanSession;

/// Creates the plan's missing databases in a worker thread. The destructor cancels the work and
/// waits for the thread.
class DatabaseCreation : public QObject {
    Q_OBJECT

public:
    /// A function that creates the databases and returns their names. It fails if a database or its
    /// tables cannot be created. It must return soon after `isCancelled` returns true.
    using DatabaseCreator =
        std::function<Result<QStringList>(const ProbeInput &input, const CancelCheck &isCancelled)>;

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

signals:
    /// Emitted with the names of the created databases, or with the error that stopped the work.
    void finished(const das::Result<QStringList> &createdDatabases);

private:
    PlanSession &m_session;
    DatabaseCreator m_databaseCreator;
    QFutureWatcher<Result<QStringList>> m_creationWatcher;
    QThreadPool m_threadPool;
};

} // namespace das
