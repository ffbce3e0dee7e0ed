#pragma once

#include <QObject>
#include <QVariantMap>

namespace das {

class PlanSession;

/// Enters what the tests of Hadoop have found into the empty fields of a new cluster's plan, and
/// tests again. It enters no value a second time, so that the user can take one back.
class FoundValueEntry : public QObject {
    Q_OBJECT

public:
    explicit FoundValueEntry(PlanSession &session);

    /// Returns the values that were entered and that the plan still has, by their plan keys.
    QVariantMap enteredValues() const;
    /// Empties the fields of enteredValues() again.
    void undo();

private:
    void enterNewValues();

    PlanSession &m_session;
    QVariantMap m_enteredValues;
};

} // namespace das
