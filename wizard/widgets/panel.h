#pragma once

#include <QFrame>

namespace das {

/// A card with a thin border and rounded corners.
class Panel : public QFrame {
    Q_OBJECT

public:
    /// The panel's background colour. InputField is QPalette::Base, and Window is QPalette::Window.
    /// ThemeDependent means InputField in a light theme and Window in a dark theme, so that the
    /// outlines of controls on the panel stay visible.
    enum class Background : quint8 { InputField, Window, ThemeDependent };

    explicit Panel(QWidget *parent = nullptr, Background background = Background::InputField);
    /// Sets whether the panel has a two-pixel border in the accent colour.
    void setHighlighted(bool highlighted);
    bool isHighlighted() const { return m_isHighlighted; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void updateMetrics();

    Background m_background;
    bool m_isHighlighted = false;
};

} // namespace das
