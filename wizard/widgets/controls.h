#pragma once

#include "look/grid.h"

#include <QApplication>
#include <QString>
#include <QStringList>

class QAbstractButton;
class QAbstractItemView;
class QLabel;
class QPainter;
class QPushButton;
class QScrollArea;
class QTabBar;
class QToolButton;

namespace das {

/// A button that only a click or its own keys press, not Enter in a field. `iconName` may be empty.
QPushButton *newButton(const QString &text, const QString &objectName,
                       const QString &iconName = {});

/// Names a fix on its button. The folders of jars would break the form, and go into the tool tip.
void setFixLabel(QAbstractButton &button, const QString &label);

/// A flat button with a picture; its words are its tool tip and what readers say.
QToolButton *newToolButton(const QString &iconName, const QString &text, const QString &objectName);

/// The tabs that stand on a view and choose what it shows.
QTabBar *newTabBar(const QString &objectName, const QString &accessibleName,
                   const QStringList &tabs);

/// The line of 1 px between groups of tools.
QWidget *newSeparator();

/// The heading of a part of a page; `scale` is relative to the application's font.
QLabel *newHeading(const QString &text, qreal scale = 1);

/// A layout without margins whose parts stand `spacing` G apart. `parent`: the widget that it lays
/// out, or nullptr for a layout inside another.
template <typename Layout>
Layout *newLayout(QWidget *parent = nullptr, qreal spacing = 1.0 / 2)
{
    auto *layout = new Layout(parent);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Grid(QApplication::font()).g(spacing));
    return layout;
}

/// Makes a scroll area that is not seen: no frame, background or focus, and never a bar below.
void makeBare(QScrollArea &area);

/// Paints a card in `rect` of `widget`: round corners, and a hairline or 2 px in the accent colour.
void paintCard(QPainter &painter, const QWidget &widget, const QRect &rect, const QColor &fill,
               bool isHighlighted = false);

/// The widgets within `inside` that take the focus by Tab, in order; hidden ones, too.
QList<QWidget *> tabStopsIn(const QWidget &inside);

/// Gives the view itemViewPalette(), now and whenever the desktop's colours change.
void followItemViewPalette(QAbstractItemView &view);

/// The text of a button or label without its keyboard shortcut: "Save" of "&Save", and of "(&S)"
/// behind a text in a script that has no letters on the keys.
QString withoutShortcut(QString text);

} // namespace das
