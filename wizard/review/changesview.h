#pragma once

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
class PlannedChanges;

/// Shows the pending changes as a tree of nodes, files and values, beside the diff of one file.
class ChangesView : public QSplitter {
    Q_OBJECT

public:
    explicit ChangesView(PlannedChanges &changes);
    ~ChangesView() override;

    /// Selects the next or previous change, which may be in another file.
    void goToNextChange(bool forward);

protected:
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *createTreePane();
    QWidget *createDiffPane();
    void fillTree();
    void showCurrent(const QModelIndex &index);
    void showFile();
    void updatePositionLabel();
    void copyDiff() const;

    PlannedChanges &m_changes;
    ChangeTreeModel *m_model;
    ChangeTree *m_tree;
    QLineEdit *m_searchEdit = nullptr;
    QComboBox *m_groupingComboBox = nullptr;
    ElidedLabel *m_lineCountLabel = nullptr;
    QCheckBox *m_showPasswordsCheckBox = nullptr;
    ElidedLabel *m_fileLabel = nullptr;
    QLabel *m_nodeLabel = nullptr;
    QLabel *m_positionLabel = nullptr;
    DiffView *m_diffView = nullptr;
    int m_nodeIndex = -1;
    int m_fileIndex = -1;
};

} // namespace das
