#pragma once

#include "frame/widgets/checklist.h"
#include "setup/product/packinspection.h"

#include <QWidget>

class QLabel;

namespace das {

class StateIcon;

/// Shows the detected product of the chosen pack, or the reason why the pack is unusable.
class PackView : public QWidget {
    Q_OBJECT

public:
    PackView();

    /// Empties the view, for example because no pack is chosen.
    void clear();
    void showReadingPackMessage(const QString &path);
    /// Shows the product version that was detected in the pack and the pack's issues, or why the
    /// pack is unusable. Adds a warning if the plan is for a different product version.
    void showInspection(const PackInspection &inspection, const QString &planProductId,
                        const QList<Issue> &packIssues);

signals:
    /// Emitted when the user clicks a button that switches the plan to the product version `id`.
    void productChosen(const QString &id);

private:
    /// Shows the line `status` with its icon, unless it is empty, and `rows` below it.
    void display(const QString &iconName, const QString &status, const QList<CheckRow> &rows);
    /// Returns a row that explains why the pack is not recognised, with a link for each product
    /// version that the pack could be.
    CheckRow unrecognisedPackRow(const PackInspection &inspection);
    CheckRow versionMismatchRow(const ProductProfile &packProfile, const QString &planProductId);

    StateIcon *m_icon;
    QLabel *m_label;
    CheckList *m_issues;
};

} // namespace das
