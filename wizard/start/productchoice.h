#pragma once

#include "plan/clusterplan.h"

#include <QWidget>

class QComboBox;

namespace das {

class PlanSession;

/// Product and version of the plan, by the names that people have for them.
class ProductChoice : public QWidget {
    Q_OBJECT

public:
    explicit ProductChoice(PlanSession &session);

    void load(const ClusterPlan &plan);

private:
    void chooseFamily(int index);
    void choose(const QString &productId);

    PlanSession &m_session;
    QComboBox *m_family;
    QComboBox *m_version;
};

} // namespace das
