#pragma once

#include "operate/status/diagnosis.h"

#include <QWidget>

namespace das {

class ElidedLabel;
class Panel;
class SecondaryLabel;
class StateIcon;

/// A row of cards, one for each verdict of a diagnosis.
class VerdictBar : public QWidget {
public:
    VerdictBar();

    void setVerdicts(const QList<FunctionVerdict> &verdicts);

private:
    struct Card {
        Panel *panel;
        StateIcon *icon;
        ElidedLabel *title;
        SecondaryLabel *state;
    };

    Card addCard();

    QList<Card> m_cards;
};

} // namespace das
