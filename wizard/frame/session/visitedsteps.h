#pragma once

#include <QObject>
#include <QStringList>

namespace das {

/// Remembers which steps of the wizard the user has seen for the open plan, also before the plan
/// was last closed. All steps count as visited for a plan that was imported, or edited elsewhere.
class VisitedSteps : public QObject {
    Q_OBJECT

public:
    /// Begins with a plan, and emits no signal. `isNew` is PlanSession::isNew().
    void start(const QString &planFile, bool isNew, bool isFromWizard);
    /// Stores the steps for the plan's new file.
    void moveTo(const QString &planFile);

    bool areAllVisited() const { return m_areAllVisited; }
    bool contains(const QString &stepId) const;
    void add(const QString &stepId);

signals:
    void changed();

private:
    QString m_planFile;
    QStringList m_stepIds;
    bool m_areAllVisited = false;
};

} // namespace das
