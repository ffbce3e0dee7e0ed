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
    /// Moves the selection to the next file in the tree, or to the previous file if `forward` is
    /// false. `node` and `file` are the indexes of the current file's node and of that file within
    /// the node. Returns false if there is no further file.
    bool selectAdjacentFile(int node, int file, bool forward);

private:
    ChangeTreeModel &m_changes;
};

} // namespace das
