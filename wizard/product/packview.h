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
    void showReadingMessage(const QString &path);
    /// Shows the result of inspecting a product pack, with a warning if the pack's product is not
    /// the plan's product `planProductId`. `packIssues` are shown only for a recognised pack.
    void showInspection(const PackInspection &inspection, const QString &planProductId,
                        const QList<Issue> &packIssues);

signals:
    /// Emitted when the user chooses `id` as the product of the pack and the plan.
    void productChosen(const QString &id);

private:
    /// Adds a panel that explains why the pack is not recognised, and a button for each product
    /// version that the pack could be.
    void addProblemPanel(const PackInspection &inspection);
    void addVersionMismatchPanel(const ProductProfile &packProfile, const QString &planProductId);
    QLabel *addLabelWithIcon(const QString &iconName, const QString &text);

    QWidget *m_content = nullptr; ///< The container of all child widgets; clear() replaces it.
    QVBoxLayout *m_layout = nullptr;
};

} // namespace das
