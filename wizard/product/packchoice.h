#pragma once

/// \file
/// The selection of the product pack (the zip from WSO2), which the Start page embeds.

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

/// Lets the user choose the product pack, and inspects the pack in a worker thread. If the user
/// chooses a recognised pack, the plan changes to the pack's product.
class PackChoice : public QWidget {
    Q_OBJECT

public:
    PackChoice(PlanPage &page, PlanSession &session);

    void load(const ClusterPlan &plan);
    /// Selects and inspects the pack at `path`, which comes from a file dialog or from a drop.
    void choose(const QString &path);
    StepStatus status() const;
    /// Returns why the user cannot continue yet, or an empty string if the pack is no obstacle.
    QString reasonNotReady() const;

private:
    QLayout *newPathRow();
    /// Sets the plan's pack path. A resulting change of the product joins the same undo step.
    void setSource(const QString &path);
    const ClusterPlan &plan() const { return m_session.plan(); }
    void chooseFile();
    void chooseFolder();
    void useSamplePack();
    void onPathTyped(const QString &text);
    /// Inspects the plan's pack if its path differs from the path of the latest inspection.
    void inspectIfPathChanged();
    void inspect();
    void onInspectionFinished(const PackInspection &inspection);
    void adoptProduct(const QString &id);
    void showState();
    /// Returns the issues of the pack that are shown in panels below the path field.
    QList<Issue> notices() const;
    void showPack();

    PlanPage &m_page;
    PlanSession &m_session;
    QLineEdit *m_pathEdit = nullptr;
    QAction *m_statusIcon =
        nullptr; ///< The icon in the path field that shows if the pack is recognised.
    QPushButton *m_sampleButton = nullptr;
    PackView *m_view = nullptr;
    QTimer m_typingDelay;         ///< Delays the inspection until the user pauses typing.
    QTimer m_readingMessageDelay; ///< Delays the "Reading" message, so that a fast inspection does
                                  ///< not flicker.
    QString m_inspectedPath;      ///< The resolved path of the running or latest inspection.
    /// The result for m_inspectedPath; empty while the inspection is running.
    std::optional<PackInspection> m_inspection;
    QFutureWatcher<PackInspection> m_watcher; ///< Watches only the latest inspection.
    QString m_displayedKey; ///< Identifies the path and product that m_view shows, to skip needless
                            ///< updates.
    /// Whether the user chose this pack, in which case the plan takes over the pack's product.
    bool m_shouldAdoptProduct = false;
    bool m_isOpeningPlan = true; ///< Whether the pack path comes from a plan that is being opened.
};

} // namespace das
