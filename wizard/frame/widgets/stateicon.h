#pragma once

#include <QString>
#include <QWidget>

class QStyleOptionViewItem;

namespace das {

/// Shows an icon from resources/icons, usually beside a text. The "running" icon is animated as a
/// spinner.
class StateIcon : public QWidget {
    Q_OBJECT

public:
    explicit StateIcon(QString name = {}, QWidget *parent = nullptr);

    void setIcon(const QString &name);
    /// Sets the icon size in pixels. By default, the icon has the style's small icon size, usually
    /// 16, and is moved down to line up with the first line of the text beside it.
    void setIconSize(int size);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QString m_iconName;
    int m_iconSize = 0;
};

/// Returns the current rotation of all spinners in degrees, and schedules a repaint of `widget` for
/// the next frame. Spinners turn by 30 degrees every 100 ms. Returns 0 if animations are disabled.
int spinnerAngle(QWidget *widget);

/// Paints a state icon in the item view of `option`. For the "running" spinner, also schedules a
/// repaint of that view.
void paintStateIcon(QPainter &painter, const QRect &rect, const QString &iconName,
                    const QStyleOptionViewItem &option);

} // namespace das
