#pragma once

#include "frame/page/planpage.h"

#include <QMap>

class QLineEdit;

namespace das {

class ChoiceCard;
class PackChoice;
class ProductChoice;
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
    void focusInitialField() override;
    QString helpText() const override;
    /// Adopts `panel`, and shows it at the end of the page.
    void addPanel(QWidget *panel);

protected:
    void load(const ClusterPlan &plan) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void addDeferredWidgets();
    void continueIfPackIsRead();
    QWidget *createClusterNameRow();
    void addDeploymentPatternCards();
    void choosePattern(Pattern pattern);
    bool awaitsPatternChoice() const;

    QLineEdit *m_clusterNameEdit = nullptr;
    PackChoice *m_pack = nullptr;
    /// The pack that was being read when the user clicked Next, or an empty string.
    QString m_awaitedPack;
    ProductChoice *m_productChoice = nullptr;
    QMap<Pattern, ChoiceCard *> m_cards;
    SecondaryLabel *m_pricesLabel = nullptr;
    QString m_planIdWithChosenPattern;
};

} // namespace das
