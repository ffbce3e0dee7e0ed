#pragma once

#include <QFrame>

namespace das {

/// A card with a thin border and rounded corners.
class Panel : public QFrame {
    Q_OBJECT

public:
    /// Selects the panel's background colour. Base and Window are the QPalette colours, for
    /// read-only content and input controls respectively. Choice uses Base in a light theme, but
    /// Window in a dark theme to keep the outlines of controls visible.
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
