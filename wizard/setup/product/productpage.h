#pragma once

#include "frame/page/planpage.h"
#include "operate/import/importhomes.h"

#include <QMap>

#include <optional>

class QLineEdit;
class QPushButton;

namespace das {

class ChoiceCard;
class PackChoice;
class ProductChoice;
class ImportIssues;
class SecondaryLabel;

/// The first page of a plan, with its name, its product and its deployment pattern.
class ProductPage : public PlanPage {
    Q_OBJECT

public:
    explicit ProductPage(PlanSession &session);

    StepStatus status() const override;
    QString reasonNotReady() const override;
    /// Returns false while the pack is being read. The page then continues by itself afterwards.
    bool validatePage() override;
    bool focusField(const QString &settingPath) override;
    QString helpText() const override;
    /// Lists the issues of the import from which the open plan has just been created. If
    /// another page is shown, the list opens only for errors and warnings.
    void showImportedCluster(const ImportedCluster &cluster);

protected:
    void load(const ClusterPlan &plan) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void addDeferredWidgets();
    void continueIfPackIsRead();
    QWidget *createClusterNameRow();
    void addDeploymentPatternCards();
    void addImportPanel();
    void choosePattern(Pattern pattern);
    void updateImportPanel();
    void showIssues();
    void fixImportIssue(const Issue &issue);

    QLineEdit *m_clusterNameEdit = nullptr;
    PackChoice *m_pack = nullptr;
    /// The pack that was being read when the user clicked Next, or an empty string.
    QString m_awaitedPack;
    ProductChoice *m_productChoice = nullptr;
    QMap<Pattern, ChoiceCard *> m_cards;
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
};

} // namespace das
