#include "setup/nodes/nodedelegate.h"

#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/look/controlpainter.h"
#include "frame/look/grid.h"
#include "frame/look/icons.h"
#include "frame/widgets/statedelegate.h"
#include "frame/widgets/stateicon.h"
#include "setup/diagram/diagrampainter.h"
#include "setup/nodes/nodetablemodel.h"

#include <QApplication>
#include <QLineEdit>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QRegularExpressionValidator>

namespace das {

namespace {

constexpr int kFocusFrameWidth = 2;
/// The check mark is drawn on a 16 x 16 grid, like the one in resources/icons/ok.svg.
constexpr qreal kCheckMarkViewBoxSize = 16;

std::optional<Severity> cellIssueSeverity(const QModelIndex &index)
{
    const QVariant severity = index.data(NodeTableModel::SeverityRole);
    if (!severity.isValid())
        return std::nullopt;
    return static_cast<Severity>(severity.toInt());
}

int iconSize(const QFont &font)
{
    return Grid(font).lines(5.0 / 6);
}

/// Returns the background colour of a cell, tinted for an error or warning and for the selection.
QColor cellBackground(const QStyleOptionViewItem &option, std::optional<Severity> severity)
{
    QColor colour = option.palette.color(QPalette::Active, QPalette::Base);
    if (severity && *severity != Severity::Hint)
        colour = severityBackgroundColour(*severity, option.palette);
    if (option.state.testFlag(QStyle::State_Selected)) {
        const QColor accentColour =
            QApplication::palette().color(QPalette::Active, QPalette::Highlight);
        colour = mixColours(colour, accentColour, isDark(option.palette) ? 0.30 : 0.16);
    }
    return colour;
}

/// Paints the outline of a field, which shows that the user must type into the cell.
void paintEmptyField(QPainter *painter, const QStyleOptionViewItem &option)
{
    const Grid grid(option.font);
    ControlPainter(*painter, option)
        .paintBox(option.rect - (QMargins() + grid.lines(1.0 / 6)), grid.controlRadius(),
                  Qt::transparent, outlineColour(option.palette));
}

/// Paints the issue icon at the trailing edge of `rect` and returns the remaining part of `rect`.
QRect paintIssueIcon(QPainter *painter, const QStyleOptionViewItem &option, Severity severity,
                     QRect rect)
{
    const int size = iconSize(option.font);
    const QString name = severityName(severity);
    const QRect iconRect = QStyle::alignedRect(option.direction, Qt::AlignRight | Qt::AlignVCenter,
                                               {size, size}, rect);
    painter->drawPixmap(iconRect,
                        iconPixmap(name, iconColour(name, option.palette),
                                   option.palette.color(QPalette::Active, QPalette::Base),
                                   iconRect.size(), painter->device()->devicePixelRatioF()));
    const int iconWidth = NodeDelegate::issueIconWidth(option.font);
    return option.direction == Qt::RightToLeft ? rect.adjusted(iconWidth, 0, 0, 0)
                                               : rect.adjusted(0, 0, -iconWidth, 0);
}

/// Paints the icon `name` at the leading edge of `rect` and returns the remaining part of `rect`.
QRect paintHostStateIcon(QPainter *painter, const QStyleOptionViewItem &option, const QString &name,
                         const QRect &rect)
{
    const int size = iconSize(option.font);
    paintStateIcon(
        *painter,
        QStyle::alignedRect(option.direction, Qt::AlignLeft | Qt::AlignVCenter, {size, size}, rect),
        name, option);
    const int width = size + Grid(option.font).lines(4.0 / 9);
    return option.direction == Qt::RightToLeft ? rect.adjusted(0, 0, -width, 0)
                                               : rect.adjusted(width, 0, 0, 0);
}

QColor cellTextColour(const QPalette &palette, NodeColumn column, const QString &stateIcon)
{
    for (const Severity severity : {Severity::Error, Severity::Warning}) {
        if (stateIcon == severityName(severity))
            return severityColour(severity, palette);
    }
    return isReadOnlyColumn(column) ? secondaryTextColour(palette) : palette.color(QPalette::Text);
}

/// Paints the highlight of an unusual value as the drawing does, and sets the pen for its text.
void paintUnusualValueMark(QPainter *painter, const QStyleOptionViewItem &option)
{
    const DiagramAppearance appearance{diagramPalette(option.palette), option.font};
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(appearance.colour(ColourRole::Warning), 0.6));
    painter->setBrush(appearance.colour(ColourRole::MarkFill));
    painter->drawRoundedRect(QRectF(option.rect).adjusted(2.5, 3.5, -2.5, -3.5), 3, 3);
    painter->setPen(appearance.colour(ColourRole::MarkText));
}

void paintText(QPainter *painter, const QStyleOptionViewItem &option, NodeColumn column,
               const QRect &rect)
{
    painter->setFont(option.font);
    const Qt::TextElideMode elideMode =
        column == NodeColumn::Home ? Qt::ElideMiddle : Qt::ElideRight;
    const QString text =
        withBidiIsolates(option.fontMetrics.elidedText(option.text, elideMode, rect.width()));
    const Qt::Alignment alignment =
        QStyle::visualAlignment(option.direction, option.displayAlignment);
    painter->drawText(rect, static_cast<int>(alignment) | Qt::TextSingleLine, text);
}

/// Paints the check box of a role: filled with the role's colour if checked, otherwise outlined.
void paintRoleCheckBox(QPainter *painter, const QStyleOptionViewItem &option, Role role,
                       bool isChecked)
{
    const int size = iconSize(option.font);
    const QRectF checkBoxRect =
        QRectF(QStyle::alignedRect(option.direction, Qt::AlignCenter, {size, size}, option.rect))
            .adjusted(0.5, 0.5, -0.5, -0.5);
    const qreal cornerRadius = Grid(option.font).lines(1.0 / 5);
    painter->setRenderHint(QPainter::Antialiasing);
    const QColor baseColour = option.palette.color(QPalette::Base);
    if (!isChecked) {
        painter->setPen(outlineColour(option.palette));
        painter->setBrush(baseColour);
        painter->drawRoundedRect(checkBoxRect, cornerRadius, cornerRadius);
        return;
    }
    const QColor colour = roleColour(role, option.palette);
    painter->setPen(colour);
    painter->setBrush(colour);
    painter->drawRoundedRect(checkBoxRect, cornerRadius, cornerRadius);
    QPainterPath checkMarkPath;
    const auto checkMarkPoint = [&checkBoxRect](qreal x, qreal y) {
        return checkBoxRect.topLeft() +
               QPointF(x * checkBoxRect.width(), y * checkBoxRect.height()) / kCheckMarkViewBoxSize;
    };
    checkMarkPath.moveTo(checkMarkPoint(3.7, 8.3));
    checkMarkPath.lineTo(checkMarkPoint(6.6, 11.2));
    checkMarkPath.lineTo(checkMarkPoint(12.3, 5.2));
    painter->setBrush(Qt::NoBrush);
    painter->setPen(QPen(baseColour, checkBoxRect.width() / kCheckMarkViewBoxSize * 2,
                         Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter->drawPath(checkMarkPath);
}

} // namespace

int NodeDelegate::issueIconWidth(const QFont &font)
{
    return iconSize(font) + Grid(font).lines(1.0 / 6);
}

void NodeDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    QStyleOptionViewItem cellOption(option);
    initStyleOption(&cellOption, index);
    cellOption.palette.setCurrentColorGroup(QPalette::Active);
    const std::optional<Severity> severity = cellIssueSeverity(index);
    painter->save();
    painter->fillRect(cellOption.rect, cellBackground(cellOption, severity));
    ControlPainter(*painter, cellOption).paintBottomLine();
    if (NodeTableModel::columnAt(index.column()) == NodeColumn::Address &&
        cellOption.text.isEmpty())
        paintEmptyField(painter, cellOption);
    const int margin = Grid(cellOption.font).lines(1.0 / 3) + 1;
    QRect rect = cellOption.rect.adjusted(margin, 0, -margin, 0);
    const NodeColumn column = NodeTableModel::columnAt(index.column());
    // A validation issue about a node's roles applies to all four role check box columns. Draw the
    // issue's icon only in the last of these columns, Dashboard, so that it does not appear four
    // times.
    const std::optional<Role> role = roleForColumn(column);
    if (severity && (!role || column == NodeColumn::Dashboard))
        rect = paintIssueIcon(painter, cellOption, *severity, rect);
    const QString stateIcon = index.data(StateDelegate::IconNameRole).toString();
    if (!stateIcon.isEmpty())
        rect = paintHostStateIcon(painter, cellOption, stateIcon, rect);
    painter->setPen(cellTextColour(cellOption.palette, column, stateIcon));
    if (!severity && index.data(NodeTableModel::IsUnusualRole).toBool())
        paintUnusualValueMark(painter, cellOption);
    if (role)
        paintRoleCheckBox(painter, cellOption, *role,
                          index.data(Qt::CheckStateRole).toInt() == Qt::Checked);
    else
        paintText(painter, cellOption, column, rect);
    if (cellOption.state.testFlag(QStyle::State_HasFocus)) {
        const QColor accentColour =
            QApplication::palette().color(QPalette::Active, QPalette::Highlight);
        painter->setPen(
            QPen(accentColour, kFocusFrameWidth, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin));
        painter->setBrush(Qt::NoBrush);
        painter->drawRect(cellOption.rect.adjusted(1, 1, -1, -1));
    }
    painter->restore();
}

QWidget *NodeDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                                    const QModelIndex &index) const
{
    const NodeColumn column = NodeTableModel::columnAt(index.column());
    auto *lineEdit =
        static_cast<QLineEdit *>(PlanCellDelegate::createEditor(parent, option, index));
    lineEdit->setObjectName(u"nodeCellEdit"_s);
    lineEdit->setAccessibleName(columnTitle(column));
    lineEdit->setFrame(true);
    lineEdit->setAutoFillBackground(true);
    if (isNumberColumn(column)) {
        // Let the user type any number of up to six digits. If the number is out of range, the
        // plan's validation then shows a message with the allowed range.
        static const QRegularExpression digitsPattern(u"[0-9]{0,6}"_s);
        lineEdit->setValidator(new QRegularExpressionValidator(digitsPattern, lineEdit));
        lineEdit->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    }
    return lineEdit;
}

void NodeDelegate::storeText(const QModelIndex &index, const QString &text) const
{
    emit textEdited(index.row(), NodeTableModel::columnAt(index.column()), text);
}

void NodeDelegate::updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                                        const QModelIndex & /*index*/) const
{
    editor->setGeometry(option.rect);
}

bool NodeDelegate::editorEvent(QEvent *event, QAbstractItemModel * /*model*/,
                               const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const std::optional<Role> role = roleForColumn(NodeTableModel::columnAt(index.column()));
    if (!role)
        return false;
    switch (event->type()) {
    case QEvent::MouseButtonRelease: {
        const auto *mouseEvent = static_cast<const QMouseEvent *>(event);
        const bool isUnmodifiedLeftClick =
            mouseEvent->button() == Qt::LeftButton &&
            !(mouseEvent->modifiers() & (Qt::ShiftModifier | Qt::ControlModifier));
        if (!isUnmodifiedLeftClick || !option.rect.contains(mouseEvent->position().toPoint()))
            return false;
        break;
    }
    case QEvent::MouseButtonDblClick:
        // Ignore the double click, because each of its two mouse releases already toggles the check
        // box.
        return true;
    case QEvent::KeyPress:
        if (static_cast<const QKeyEvent *>(event)->key() != Qt::Key_Space)
            return false;
        break;
    default:
        return false;
    }
    emit roleToggled(index.row(), *role);
    return true;
}

} // namespace das
