#pragma once

#include "product/packinspection.h"

#include <QWidget>

class QLabel;
class QVBoxLayout;

namespace das {

/// Shows the detected product of the chosen pack, or the reason why the pack is unusable.
class PackView : public QWidget {
    Q_OBJECT

public:
    explicit PackView(QWidget *parent = nullptr);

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
    /// Adds a panel that explains why the pack is not recognised, and a button for each product
    /// version that the pack could be.
    void addUnrecognisedPackPanel(const PackInspection &inspection);
    void addVersionMismatchPanel(const ProductProfile &packProfile, const QString &planProductId);
    QLabel *addLabelWithIcon(const QString &iconName, const QString &text);

    QWidget *m_content = nullptr; ///< The container of all child widgets; clear() replaces it.
    QVBoxLayout *m_layout = nullptr;
};

} // namespace das
