#pragma once

#include "page/planpage.h"

#include <QModelIndex>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QSplitter;
class QStackedWidget;

namespace das {

class ChangeTree;
class ChangeTreeModel;
class DiffView;
class ElidedLabel;
class PlannedChanges;
class StateIcon;

/// Every line that will differ from the stock pack, by node or by file.
class ChangesPage : public PlanPage {
    Q_OBJECT

public:
    explicit ChangesPage(PlanSession &session);
    ~ChangesPage() override;

    StepStatus status() const override;
    bool goToNextItem(bool forward) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *treeSide();
    QWidget *diffSide();
    void showChanges();
    void showProgress();
    void fillTree();
    void showNotPossible();
    void showMissingPasswords();
    void showCurrent(const QModelIndex &index);
    void showFile();
    void refreshPosition();
    void copyDiff() const;

    PlannedChanges &m_changes;
    ChangeTreeModel *m_model;
    ChangeTree *m_tree;
    QStackedWidget *m_stack = nullptr;
    QWidget *m_noticeHost = nullptr;
    QWidget *m_notice = nullptr;
    QSplitter *m_splitter = nullptr;
    QLineEdit *m_search = nullptr;
    QComboBox *m_grouping = nullptr;
    ElidedLabel *m_counts = nullptr;
    QCheckBox *m_showPasswords = nullptr;
    ElidedLabel *m_file = nullptr;
    QLabel *m_on = nullptr;
    QLabel *m_position = nullptr;
    DiffView *m_diff = nullptr;
    QWidget *m_missing = nullptr;
    QLabel *m_missingText = nullptr;
    int m_nodeIndex = -1;
    int m_fileIndex = -1;
};

} // namespace das
