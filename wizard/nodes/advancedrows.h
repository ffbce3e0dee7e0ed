#pragma once

#include <QObject>

class QLabel;

namespace das {

class Form;
class FormRow;
struct ClusterPlan;

/// Values that all nodes share and that few people change: domain, Spark, Secure Vault.
class AdvancedRows : public QObject {
    Q_OBJECT

public:
    /// Adds the rows to `form`, which owns this.
    explicit AdvancedRows(Form &form);

    void load(const ClusterPlan &plan);

private:
    void addPersistence();
    void addSecureVault();

    Form *m_form;
    QLabel *m_analyzers;
    FormRow *m_persistence = nullptr;
};

} // namespace das
