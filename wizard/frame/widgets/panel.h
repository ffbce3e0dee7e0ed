#pragma once

#include <QFrame>

namespace das {

/// A card with a thin border and rounded corners.
class Panel : public QFrame {
    Q_OBJECT

public:
    explicit Panel(QWidget *parent = nullptr);

    /// Sets whether the panel has a two-pixel border in the accent colour.
    void setHighlighted(bool highlighted);
    /// Gives the panel the colours of an error.
    void setFailed(bool hasFailed);

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void updateMetrics();

    bool m_hasFailed = false;
    bool m_isHighlighted = false;
};

} // namespace das
