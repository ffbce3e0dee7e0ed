#pragma once

#include "pack/jardownloads.h"

#include <QFutureWatcher>
#include <QPushButton>

namespace das {

class PlanPage;
class PlanSession;

/// Downloads all jars that the plan lacks, and is only there while it lacks any. For those that
/// Maven cannot get it offers their makers' pages, and takes them when they arrive.
class JarButton : public QPushButton {
    Q_OBJECT

public:
    JarButton(PlanPage &page, PlanSession &session);
    ~JarButton() override;

private:
    void startOrCancel();
    void finish();
    void use(const QStringList &paths);
    void takeArrived();
    void refresh();

    PlanPage &m_page;
    PlanSession &m_session;
    QList<JarSource> m_asked; ///< of Maven, in the order of the results
    QStringList m_awaited;    ///< names of the files that the user downloads
    QFutureWatcher<Result<QString>> m_watcher;
};

/// The file names of missingJars().
QStringList missingJarNames(const PlanSession &session);

} // namespace das
