#pragma once

#include <QTreeView>

namespace das {

class ChangeTreeModel;

/// Shows the pending changes as a searchable tree. A node or file takes one line, with a count at
/// the right edge, and a changed value takes two lines.
class ChangeTree : public QTreeView {
    Q_OBJECT

public:
    explicit ChangeTree(ChangeTreeModel &changes);

    /// Filters the tree by `text`. The current file stays selected if it matches; otherwise the
    /// first file is selected.
    void search(const QString &text);
    /// Selects the first file in the tree.
    void goToFirstFile();
    /// Selects the next row (or the previous one, if `forward` is false) that belongs to another
    /// file than the one with the indexes `node` and `file`. Returns false if there is no such row.
    bool goToNeighbourFile(int node, int file, bool forward);

private:
    ChangeTreeModel &m_changes;
};

} // namespace das
