#pragma once

#include "setup/changes/reviewdiffs.h"

#include <QModelIndex>
#include <QSplitter>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;

namespace das {

class ChangeTree;
class ChangeTreeModel;
class DiffView;
class ElidedLabel;

/// Shows the pending changes as a tree of nodes, files and values, beside the diff of one file.
class ChangesView : public QSplitter {
    Q_OBJECT

public:
    ChangesView();
    ~ChangesView() override;

    void setDiffs(const ReviewDiffs &diffs);
    /// Selects the next or previous change, which may be in another file.
    void goToNextChange(bool forward);

protected:
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *createTreePane();
    QWidget *createDiffPane();
    void populateChangeTree();
    void showDiffForTreeRow(const QModelIndex &index);
    void showSelectedFileDiff();
    void updateHunkPositionLabel();
    void copyDiff() const;

    ReviewDiffs m_diffs;
    ChangeTreeModel *m_model;
    ChangeTree *m_tree;
    QLineEdit *m_searchEdit = nullptr;
    QComboBox *m_groupByComboBox = nullptr;
    ElidedLabel *m_changedLineCountLabel = nullptr;
    QCheckBox *m_showPasswordsCheckBox = nullptr;
    ElidedLabel *m_fileLabel = nullptr;
    QLabel *m_nodeLabel = nullptr;
    QLabel *m_hunkPositionLabel = nullptr;
    DiffView *m_diffView = nullptr;
    int m_selectedNodeIndex = -1;
    int m_selectedFileIndex = -1;
};

} // namespace das
