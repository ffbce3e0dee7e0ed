#pragma once

#include "page/planpage.h"
#include "product/packinspection.h"

#include <QFutureWatcher>
#include <QTimer>

#include <optional>

class QAction;
class QLineEdit;
class QPushButton;

namespace das {

class PackView;

/// The product pack. It is read on a worker thread; one that the user chose and that is recognised
/// sets the product of the plan.
class PackChoice : public QWidget {
    Q_OBJECT

public:
    PackChoice(PlanPage &page, PlanSession &session);

    void load(const ClusterPlan &plan);
    /// A whole path at once: by button or drop.
    void choose(const QString &path);
    StepStatus status() const;
    QString reasonNotReady() const;

private:
    QLayout *newPathRow();
    /// Once the pack is recognised its product follows, in the same undo step.
    void setSource(const QString &path);
    const ClusterPlan &plan() const { return m_session.plan(); }
    void chooseFile();
    void chooseFolder();
    void useSamplePack();
    void pathWasTyped(const QString &text);
    /// Reads the pack of the plan, unless that is what is shown already.
    void followSource();
    void inspect();
    void inspected(const PackInspection &inspection);
    void adoptProduct(const QString &id);
    void showState();
    /// The issues of the pack, which stand in panels below it.
    QList<Issue> notices() const;
    void showPack();

    PlanPage &m_page;
    PlanSession &m_session;
    QLineEdit *m_path = nullptr;
    QAction *m_sign = nullptr; ///< recognised or not, inside the field
    QPushButton *m_sample = nullptr;
    PackView *m_view = nullptr;
    QTimer m_typing;                            ///< the path is read when typing pauses
    QTimer m_reading;                           ///< a short read shows only its result
    QString m_wanted;                           ///< path that is read, or was
    std::optional<PackInspection> m_inspection; ///< of m_wanted; none while it is read
    QFutureWatcher<PackInspection> m_watcher;   ///< of the newest reading only
    QString m_shown;                            ///< which inspection and product the view shows
    bool m_mayAdopt = false; ///< the user chose the pack, so its product goes into the plan
    bool m_isOpening = true; ///< the pack is that of a plan which was opened
};

} // namespace das
