#pragma once

#include "support/result.h"

#include <QFutureWatcher>
#include <QHash>
#include <QObject>
#include <QTemporaryDir>

namespace das {

class PlanSession;

/// Copies of the logs of a cluster that was deployed from this computer, and whose homes are
/// elsewhere.
class FetchedLogs : public QObject {
    Q_OBJECT

public:
    explicit FetchedLogs(PlanSession &session, QObject *parent = nullptr);
    ~FetchedLogs() override;

    /// Fetches what there is now, over SSH; nothing where the homes are not elsewhere.
    void fetch();
    bool isFetching() const { return m_watcher.isRunning(); }
    /// Where the copy is, once there is one; empty: none is made.
    QString fileOf(const QString &node) const { return m_files.value(node); }
    /// Why some could not be copied; empty: all were.
    const QString &problem() const { return m_problem; }

signals:
    void fetched();

private:
    void finish();

    PlanSession &m_session;
    QTemporaryDir m_folder;
    QHash<QString, QString> m_files; ///< by node
    QString m_problem;
    QFutureWatcher<Result<>> m_watcher;
};

} // namespace das
