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
    /// Returns why the user cannot continue with the chosen product pack, or an empty string if the
    /// user can continue.
    QString reasonNotReady() const;

private:
    QLayout *createPackPathRow();
    /// Sets the path of the product pack in the plan. If the plan's product version changes as a
    /// result, both changes form one undo step.
    void setPackPath(const QString &path);
    const ClusterPlan &plan() const { return m_session.plan(); }
    void chooseFile();
    void chooseFolder();
    void useSamplePack();
    void onPathTyped(const QString &text);
    /// Inspects the plan's pack if its path differs from the path of the latest inspection.
    void inspectIfPathChanged();
    void inspect();
    void onInspectionFinished(const PackInspection &inspection);
    void setPlanProduct(const QString &id);
    void showInspectionState();
    /// Returns the issues of the pack that are shown in panels below the path field.
    QList<Issue> packIssues() const;
    void updatePackView();

    PlanPage &m_page;
    PlanSession &m_session;
    QLineEdit *m_pathEdit = nullptr;
    /// The icon in the path field that shows whether the product pack is recognised.
    QAction *m_statusIcon = nullptr;
    QPushButton *m_sampleButton = nullptr;
    PackView *m_view = nullptr;
    QTimer m_typingDelayTimer; ///< Delays the inspection until the user pauses typing.
    /// Delays the "Reading" message, so that it does not flash up when the pack is read quickly.
    QTimer m_readingMessageTimer;
    QString m_inspectedPath; ///< The resolved path of the running or latest inspection.
    /// The result for m_inspectedPath; empty while the inspection is running.
    std::optional<PackInspection> m_inspection;
    /// Delivers the result of the background inspection of the pack. Earlier inspections are
    /// ignored.
    QFutureWatcher<PackInspection> m_inspectionWatcher;
    /// The pack path and product ID that m_view currently shows. The view is rebuilt only if they
    /// change.
    QString m_displayedPathAndProduct;
    /// Whether to switch the plan to the pack's product version once the pack has been inspected.
    /// This is true if the user has just chosen the pack.
    bool m_shouldAdoptPackProduct = false;
    bool m_isOpeningPlan = true; ///< Whether the pack path comes from a plan that is being opened.
};

} // namespace das
