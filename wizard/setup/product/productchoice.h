#pragma once

#include "base/plan/clusterplan.h"

#include <QWidget>

class QComboBox;

namespace das {

class PlanSession;

/// The two combo boxes with which the user chooses the product and its version.
class ProductChoice : public QWidget {
    Q_OBJECT

public:
    explicit ProductChoice(PlanSession &session);

    void load(const ClusterPlan &plan);

private:
    void onProductSelected(int index);
    void choose(const QString &productId);

    PlanSession &m_session;
    QComboBox *m_productCombo;
    QComboBox *m_versionCombo;
};

} // namespace das
