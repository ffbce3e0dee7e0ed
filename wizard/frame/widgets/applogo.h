#pragma once

#include <QIcon>
#include <QWidget>

namespace das {

/// Returns the icon of the program.
QIcon applicationIcon();

/// Shows the icon of the program in a square of `size` pixels.
class AppLogo : public QWidget {
public:
    explicit AppLogo(int size);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QIcon m_icon = applicationIcon();
};

} // namespace das
