#pragma once

#include <QStringList>
#include <QWidget>

class QPlainTextEdit;

namespace das {

/// The texts of a PathList.
struct PathListTexts {
    /// The name that screen readers announce for the list.
    QString accessibleName;
    QString addButtonText;
    /// The name that screen readers announce for the add button. If empty, they read its text.
    QString addButtonAccessibleName = {};
    QString help = {};
};

/// A field with one file or folder on each line, and a button that chooses another one.
class PathList : public QWidget {
    Q_OBJECT

public:
    /// Creates a list that is `visibleRowCount` rows tall. The child widgets' object names are
    /// built from `id`: "home" yields "homesList" and "addHomeButton".
    PathList(const QString &id, int visibleRowCount, const PathListTexts &texts);

    QStringList paths() const;
    void setPaths(const QStringList &paths);

signals:
    void addPathRequested();
    /// Emitted for each change by the user, but not for setPaths().
    void pathsEdited(const QStringList &paths);

private:
    QPlainTextEdit *m_list;
};

} // namespace das
