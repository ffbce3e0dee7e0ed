#pragma once

#include "base/plan/clusterplan.h"
#include "support/timeouts.h"
#include "support/wizarddriver.h"

#include <QAbstractItemView>
#include <QMap>
#include <QTemporaryDir>

namespace das::test {

/// Returns the contents of all files below `folder`, keyed by relative path.
QMap<QString, QByteArray> readFilesBelow(const QString &folder);

/// Simulates a user who operates the wizard with a mouse and a keyboard. Events are sent to the
/// window rather than to widgets, so Qt's hit testing and focus handling apply.
class SimulatedUser {
public:
    /// Opens the wizard with `plan`.
    explicit SimulatedUser(const ClusterPlan &plan);

    QString path(const QString &name) const { return m_folder.filePath(name); }
    WizardDriver &driver() { return m_driver; }
    const ClusterPlan &plan() { return m_driver.session().plan(); }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {});
    void type(const QString &text);
    void click(const QString &name);
    void clickCell(QAbstractItemView *view, int row, int column);
    /// Clicks the field `name`, replaces its text by typing `text`, and presses Tab.
    void fill(const QString &name, const QString &text);
    void fillCell(QAbstractItemView *view, int row, int column, const QString &text);
    /// Waits until Next is enabled, clicks it, and verifies that the wizard shows the page `step`.
    void advanceToPage(const QString &step);

private:
    void clickAt(QWidget *widget, const QPoint &clickPosition);

    QTemporaryDir m_folder;
    WizardDriver m_driver;
};

} // namespace das::test
