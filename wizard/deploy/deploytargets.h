#pragma once

#include <QWidget>

namespace das {

class ChoiceCard;
class DeployTarget;

/// Shows the ways to deploy as a row of cards, of which the user chooses one.
class DeployTargets : public QWidget {
    Q_OBJECT

public:
    explicit DeployTargets(const QList<DeployTarget *> &ways);

    /// Returns the way that the user chose last, for any plan, or nullptr if there is none.
    DeployTarget *last() const;
    /// Marks the card of `way` without emitting chosen().
    void setChosen(DeployTarget *way);
    /// Chooses `way` as if the user had clicked its card.
    void choose(DeployTarget *way);
    void setExplanationsVisible(bool areVisible);

signals:
    void chosen(das::DeployTarget *way);

private:
    QList<DeployTarget *> m_ways;
    QList<ChoiceCard *> m_cards;
};

} // namespace das
