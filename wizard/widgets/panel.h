#pragma once

#include <QFrame>

namespace das {

/// A card with a hairline and round corners. Base is for things to read, Window for anything that
/// holds input controls.
class Panel : public QFrame {
    Q_OBJECT

public:
    /// Choice: Base, but Window in dark, where outlines of controls disappear on Base.
    enum class Surface : quint8 { Base, Window, Choice };

    explicit Panel(QWidget *parent = nullptr, Surface surface = Surface::Base);
    /// Draws a 2 px edge in the accent colour.
    void setHighlighted(bool on);
    bool isHighlighted() const { return m_isHighlighted; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void applyGrid();

    Surface m_surface;
    bool m_isHighlighted = false;
};

} // namespace das
