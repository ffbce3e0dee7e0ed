#pragma once

#include <QWidget>

namespace das {

class SecondaryLabel;
struct Review;

/// The box "What may be lost". It is a tab stop, at which a screen reader reads its text.
class LossBox : public QWidget {
    Q_OBJECT

public:
    LossBox();

    /// Shows the losses of `review`, and hides the box if there are none.
    void showReview(const Review &review);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    SecondaryLabel *m_label;
};

} // namespace das
