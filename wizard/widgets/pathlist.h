#pragma once

#include <QStringList>
#include <QWidget>

class QListWidget;
class QPushButton;

namespace das {

/// The texts and the icon of a PathList.
struct PathListTexts {
    /// The name that screen readers announce for the list.
    QString accessibleName;
    QString addButtonText;
    /// The name that screen readers announce for the add button. If empty, they read its text.
    QString addButtonAccessibleName = {};
    QString help = {};
    /// The name of the icon shown before each path. If empty, there is no icon.
    QString iconName = {};
};

/// A list of files or folders with buttons to add and remove entries. The Delete key also removes
/// the selected entries.
class PathList : public QWidget {
    Q_OBJECT

public:
    /// Creates a list that is `visibleRowCount` rows tall. The child widgets' object names are
    /// built from `id`: "home" yields "homesList", "addHomeButton" and "removeHomeButton".
    PathList(const QString &id, int visibleRowCount, const PathListTexts &texts,
             QWidget *parent = nullptr);

    QStringList paths() const;
    void setPaths(const QStringList &paths);

signals:
    void addPathRequested();
    /// Emitted after the user has removed entries from the list.
    void pathsRemoved(const QStringList &remainingPaths);

private:
    void removeSelectedPaths();

    QString m_iconName;
    QListWidget *m_list;
    QPushButton *m_removeButton;
};

} // namespace das
