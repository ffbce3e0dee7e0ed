#pragma once

#include "pack/packsurvey.h"

#include <QFileSystemWatcher>
#include <QFutureWatcher>
#include <QObject>
#include <QTimer>

#include <optional>

namespace das {

class PlanSession;

/// Looks through the homes of the plan that are folders of this machine and through the jars that
/// lie around, and again when the plan names others; tells the session what it found. A home may
/// lie on a disk that answers late, so it reads on a worker thread.
class HomeWatch : public QObject {
    Q_OBJECT

public:
    explicit HomeWatch(PlanSession &session, QObject *parent = nullptr);

private:
    JarPlaces places() const;
    void follow();
    void lookLater();

    PlanSession &m_session;
    QTimer m_typing; ///< they are read when typing pauses
    std::optional<JarPlaces> m_wanted;
    QString m_product; ///< of the plan; tells those homes apart that do not do so themselves
    QFutureWatcher<PackSurveys> m_watcher;     ///< without the source
    QFileSystemWatcher *m_downloads = nullptr; ///< made at the first look: the window comes first
};

} // namespace das
