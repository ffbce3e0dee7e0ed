#pragma once

#include <QWidget>

class QCheckBox;

namespace das {

class PlanSession;
class SecondaryLabel;
struct Review;

/// The box "What may be lost". It is a tab stop, at which a screen reader reads its text.
class LossBox : public QWidget {
    Q_OBJECT

public:
    explicit LossBox(PlanSession &session);

    /// Shows the losses of `review`, and hides the box if there are none.
    void showReview(const Review &review);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    PlanSession &m_session;
    SecondaryLabel *m_label;
    QCheckBox *m_closeEventPortsCheckBox;
};

} // namespace das
