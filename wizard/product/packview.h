#pragma once

#include "product/packinspection.h"

#include <QWidget>

class QLabel;
class QVBoxLayout;

namespace das {

/// Which product the chosen pack is, or why it is of no use.
class PackView : public QWidget {
    Q_OBJECT

public:
    explicit PackView(QWidget *parent = nullptr);

    /// No pack is chosen.
    void clear();
    void showReading(const QString &path);
    /// `plannedProduct`: the id in the plan, which may be another one than the pack's. `notices`:
    /// what its user should know of a recognised pack.
    void showInspection(const PackInspection &inspection, const QString &plannedProduct,
                        const QList<Issue> &notices);

signals:
    /// The plan should be for this product, that of the pack.
    void productChosen(const QString &id);

private:
    /// With a button for each version that the pack may be.
    void addProblem(const PackInspection &inspection);
    void addMismatch(const ProductProfile &pack, const QString &plannedProduct);
    QLabel *addLine(const QString &iconName, const QString &text);

    QWidget *m_content = nullptr; ///< made anew for each pack
    QVBoxLayout *m_layout = nullptr;
};

} // namespace das
