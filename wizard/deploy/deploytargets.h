#pragma once

#include <QWidget>

namespace das {

class ChoiceCard;
class DeployTarget;

/// Shows the deployment methods as cards, of which the user chooses one.
class DeployTargets : public QWidget {
    Q_OBJECT

public:
    explicit DeployTargets(const QList<DeployTarget *> &methods);

    /// Returns the deployment method that the user chose last, for any plan, or nullptr if there is
    /// none.
    DeployTarget *lastUsedMethod() const;
    /// Shows the deployment method `method` as selected, without emitting chosen().
    void setChosen(DeployTarget *method);
    /// Chooses `method` as if the user had clicked its card.
    void choose(DeployTarget *method);
    void setOffered(DeployTarget *method, bool isOffered);

signals:
    void chosen(das::DeployTarget *method);

private:
    QList<DeployTarget *> m_deployMethods;
    QList<ChoiceCard *> m_methodCards;
};

} // namespace das
