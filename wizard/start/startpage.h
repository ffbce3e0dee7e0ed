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

/// Where a plan begins: with a product and how its nodes share the work, with the homes of a
/// cluster that is there, or with a plan that was saved.
class StartPage : public PlanPage {
    Q_OBJECT

public:
    explicit StartPage(PlanSession &session);

    StepStatus status() const override;
    QString reasonNotReady() const override;
    bool focusField(const QString &where) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;
    void showEvent(QShowEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void addRest();
    QWidget *createNameRow();
    void addCards();
    void addTrialButtons();
    void addButtonRow(const QString &title, const QList<QPushButton *> &buttons);
    void addReading();
    void addRecentPlans();
    void choosePattern(Pattern pattern);
    void startSandbox();
    void openExample();
    void loadRecentPlans();
    void readCluster(const QStringList &homes);
    void begin(const ImportedCluster &cluster);
    void showReading();
    void showIssues();
    void fix(const Issue &issue);

    QLineEdit *m_name = nullptr;
    PackChoice *m_pack = nullptr;
    ProductChoice *m_product = nullptr;
    QMap<Pattern, ChoiceCard *> m_cards;
    QPushButton *m_readButton = nullptr;
    ReadClusterPopover *m_reader = nullptr;   ///< made when it is first asked for
    ImportIssues *m_issues = nullptr;         ///< the same
    std::optional<ImportedCluster> m_cluster; ///< that the plan was read from
    QWidget *m_reading = nullptr;             ///< what the plan was read from
    SecondaryLabel *m_readingText = nullptr;
    QPushButton *m_issuesButton = nullptr;
    RowsModel<RecentPlan> *m_recent = nullptr;
    PlanTable *m_recentList = nullptr; ///< made when there is something to show
};

} // namespace das
