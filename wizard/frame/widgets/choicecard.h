#pragma once

#include "frame/widgets/panel.h"

class QLabel;
class QRadioButton;

namespace das {

/// A panel with a radio button, an optional picture and an explanation. Clicking anywhere on the
/// panel selects the radio button.
class ChoiceCard : public Panel {
    Q_OBJECT

public:
    /// Creates a card. `objectName` is assigned to the radio button, and `picture` may be nullptr.
    ChoiceCard(const QString &title, const QString &explanation, const QString &objectName,
               QWidget *picture = nullptr);

    /// Returns a new layout that places `cards` side by side, and makes them mutually exclusive.
    static QLayout *createRow(const QList<ChoiceCard *> &cards);

    void setChosen(bool checked);
    /// Shows `reason` in place of the explanation, or the explanation again if it is empty.
    void setReasonUnavailable(const QString &reason);
    QRadioButton *button() const { return m_radioButton; }

signals:
    /// Emitted when the user clicks the card, but not when setChosen() is called.
    void chosen();

protected:
    void mousePressEvent(QMouseEvent *event) override;

private:
    QRadioButton *m_radioButton;
    QLabel *m_explanation;
    QString m_explanationText;
};

} // namespace das
