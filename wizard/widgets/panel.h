#pragma once

#include <QFrame>

namespace das {

/// A card with a thin border and rounded corners.
class Panel : public QFrame {
    Q_OBJECT

public:
    /// The panel's background colour. Base and Window select the QPalette colours of those names.
    /// Choice selects Base in a light theme and Window in a dark theme, so that the outlines of
    /// controls on the panel stay visible.
    enum class Surface : quint8 { Base, Window, Choice };

    explicit Panel(QWidget *parent = nullptr, Surface surface = Surface::Base);
    /// Sets whether the panel has a two-pixel border in the accent colour.
    void setHighlighted(bool on);
    bool isHighlighted() const { return m_isHighlighted; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void updateMetrics();

    Surface m_surface;
    bool m_isHighlighted = false;
};

} // namespace das
