#pragma once

#include "import/importhomes.h"
#include "page/planpage.h"

#include <QMap>

#include <optional>

class QLineEdit;
class QPushButton;

namespace das {

class ChoiceCard;
class PackChoice;
class ProductChoice;
class ReadClusterPopover;
class ImportIssues;
class PlanTable;
struct RecentPlan;
template <typename Row>
class RowsModel;
class SecondaryLabel;

/// The first page. The user starts a plan by choosing a product and a deployment pattern, by
/// importing an existing cluster, or by opening a saved plan.
class ProductPage : public PlanPage {
    Q_OBJECT

public:
    explicit ProductPage(PlanSession &session);

    StepStatus status() const override;
    QString reasonNotReady() const override;
    bool focusField(const QString &settingPath) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;
    void showEvent(QShowEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void addDeferredWidgets();
    QWidget *createClusterNameRow();
    void addDeploymentPatternCards();
    void addSandboxAndExampleButtons();
    void addButtonRow(const QString &title, const QList<QPushButton *> &buttons);
    void addImportPanel();
    void addRecentPlans();
    void choosePattern(Pattern pattern);
    void startSandbox();
    void openExample();
    void loadRecentPlans();
    void openImportPopover(const QStringList &homes);
    void openImportedCluster(const ImportedCluster &cluster);
    void updateImportPanel();
    void showIssues();
    void fixImportIssue(const Issue &issue);

    QLineEdit *m_clusterNameEdit = nullptr;
    PackChoice *m_pack = nullptr;
    ProductChoice *m_productChoice = nullptr;
    QMap<Pattern, ChoiceCard *> m_cards;
    QPushButton *m_importButton = nullptr;
    /// The "Import existing cluster" popover. It is null until first used.
    ReadClusterPopover *m_importPopover = nullptr;
    /// The popover that lists the issues found while importing a cluster. It is null until first
    /// used.
    ImportIssues *m_issuesPopover = nullptr;
    /// The imported cluster, if the plan comes from an import.
    std::optional<ImportedCluster> m_importedCluster;
    /// The panel that appears after a cluster import and shows how many installation folders were
    /// read.
    QWidget *m_importPanel = nullptr;
    SecondaryLabel *m_importSummaryLabel = nullptr;
    QPushButton *m_issuesButton = nullptr;
    RowsModel<RecentPlan> *m_recentPlansModel = nullptr;
    /// The table of recently used plans. It is null until there is a plan to list.
    PlanTable *m_recentPlansTable = nullptr;
};

} // namespace das
