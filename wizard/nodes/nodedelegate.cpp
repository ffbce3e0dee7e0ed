#include "nodes/nodedelegate.h"

#include "look/appstyle.h"
#include "look/colours.h"
#include "look/grid.h"
#include "look/icons.h"
#include "nodes/nodetablemodel.h"

#include <QApplication>
#include <QLineEdit>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QRegularExpressionValidator>

namespace das {

namespace {

constexpr int kFocusFrameWidth = 2;
/// The check mark is drawn on a square grid of this size, as in resources/icons/ok.svg.
constexpr qreal kCheckMarkGridSize = 16;

std::optional<Severity> severityOf(const QModelIndex &index)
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
    const bool isAlternate = option.features.testFlag(QStyleOptionViewItem::Alternate);
    QColor colour = option.palette.color(QPalette::Active,
                                         isAlternate ? QPalette::AlternateBase : QPalette::Base);
    if (severity && *severity != Severity::Hint)
        colour = severityTint(*severity, option.palette);
    if (option.state.testFlag(QStyle::State_Selected)) {
        const QColor accent = QApplication::palette().color(QPalette::Active, QPalette::Highlight);
        colour = mixColours(colour, accent, isDark(option.palette) ? 0.30 : 0.16);
    }
    return colour;
}

/// Paints the issue icon at the trailing edge of `rect` and returns the remaining part of `rect`.
QRect paintIssueIcon(QPainter *painter, const QStyleOptionViewItem &option, Severity severity,
                     QRect rect)
{
    const int size = iconSize(option.font);
    const QString name = iconNameOf(severity);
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

void paintText(QPainter *painter, const QStyleOptionViewItem &option, NodeColumn column,
               const QRect &rect)
{
    const bool isComputed = column == NodeColumn::Https;
    painter->setFont(option.font);
    painter->setPen(isComputed ? secondaryText(option.palette, QPalette::Base)
                               : option.palette.color(QPalette::Text));
    const Qt::TextElideMode elide = column == NodeColumn::Home ? Qt::ElideMiddle : Qt::ElideRight;
    const QString text =
        withBidiIsolates(option.fontMetrics.elidedText(option.text, elide, rect.width()));
    const Qt::Alignment alignment =
        QStyle::visualAlignment(option.direction, option.displayAlignment);
    painter->drawText(rect, static_cast<int>(alignment) | Qt::TextSingleLine, text);
}

/// Paints the check box of a role: filled with the role's colour if checked, otherwise outlined.
void paintRoleCheckBox(QPainter *painter, const QStyleOptionViewItem &option, Role role,
                       bool isChecked)
{
    const int size = iconSize(option.font);
    const QRectF box =
        QRectF(QStyle::alignedRect(option.direction, Qt::AlignCenter, {size, size}, option.rect))
            .adjusted(0.5, 0.5, -0.5, -0.5);
    const qreal radius = Grid(option.font).lines(1.0 / 5);
    painter->setRenderHint(QPainter::Antialiasing);
    const QColor base = option.palette.color(QPalette::Base);
    if (!isChecked) {
        painter->setPen(checkBoxBorderColour(option.palette));
        painter->setBrush(base);
        painter->drawRoundedRect(box, radius, radius);
        return;
    }
    const QColor colour = roleColour(role, option.palette);
    painter->setPen(colour);
    painter->setBrush(colour);
    painter->drawRoundedRect(box, radius, radius);
    QPainterPath checkMark;
    const auto gridPoint = [&box](qreal x, qreal y) {
        return box.topLeft() + QPointF(x * box.width(), y * box.height()) / kCheckMarkGridSize;
    };
    checkMark.moveTo(gridPoint(3.7, 8.3));
    checkMark.lineTo(gridPoint(6.6, 11.2));
    checkMark.lineTo(gridPoint(12.3, 5.2));
    painter->setBrush(Qt::NoBrush);
    painter->setPen(QPen(base, box.width() / kCheckMarkGridSize * 2, Qt::SolidLine, Qt::RoundCap,
                         Qt::RoundJoin));
    painter->drawPath(checkMark);
}

} // namespace

int NodeDelegate::issueIconWidth(const QFont &font)
{
    return iconSize(font) + Grid(font).lines(1.0 / 6);
}

void NodeDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    QStyleOptionViewItem cell(option);
    initStyleOption(&cell, index);
    cell.palette.setCurrentColorGroup(QPalette::Active);
    const std::optional<Severity> severity = severityOf(index);
    painter->save();
    painter->fillRect(cell.rect, cellBackground(cell, severity));
    const int margin = Grid(cell.font).lines(1.0 / 3) + 1;
    QRect rect = cell.rect.adjusted(margin, 0, -margin, 0);
    const NodeColumn column = NodeTableModel::columnAt(index.column());
    // An issue about a node's roles marks all four role cells, but only the last shows the icon.
    const std::optional<Role> role = roleOf(column);
    if (severity && (!role || column == NodeColumn::Dashboard))
        rect = paintIssueIcon(painter, cell, *severity, rect);
    if (role)
        paintRoleCheckBox(painter, cell, *role,
                          index.data(Qt::CheckStateRole).toInt() == Qt::Checked);
    else
        paintText(painter, cell, column, rect);
    if (cell.state.testFlag(QStyle::State_HasFocus)) {
        const QColor accent = QApplication::palette().color(QPalette::Active, QPalette::Highlight);
        painter->setPen(
            QPen(accent, kFocusFrameWidth, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin));
        painter->setBrush(Qt::NoBrush);
        painter->drawRect(cell.rect.adjusted(1, 1, -1, -1));
    }
    painter->restore();
}

QWidget *NodeDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem & /*option*/,
                                    const QModelIndex &index) const
{
    const NodeColumn column = NodeTableModel::columnAt(index.column());
    auto *edit = new QLineEdit(parent);
    edit->setObjectName(u"nodeCellEdit"_s);
    edit->setAccessibleName(columnTitle(column));
    edit->setAutoFillBackground(true);
    if (isNumberColumn(column)) {
        // Accept numbers that are out of range, so that validation can explain the valid range.
        static const QRegularExpression digits(u"[0-9]{0,6}"_s);
        edit->setValidator(new QRegularExpressionValidator(digits, edit));
        edit->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    }
    return edit;
}

void NodeDelegate::setEditorData(QWidget *editor, const QModelIndex &index) const
{
    auto *edit = qobject_cast<QLineEdit *>(editor);
    // Qt calls this function again when the model changes. Keep the text that the user has typed.
    if (edit != nullptr && !edit->isModified())
        edit->setText(index.data(Qt::EditRole).toString());
}

void NodeDelegate::setModelData(QWidget *editor, QAbstractItemModel * /*model*/,
                                const QModelIndex &index) const
{
    const auto *edit = qobject_cast<const QLineEdit *>(editor);
    if (edit != nullptr && edit->isModified())
        emit textEdited(index.row(), NodeTableModel::columnAt(index.column()), edit->text());
}

void NodeDelegate::updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                                        const QModelIndex & /*index*/) const
{
    editor->setGeometry(option.rect);
}

bool NodeDelegate::editorEvent(QEvent *event, QAbstractItemModel * /*model*/,
                               const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const NodeColumn column = NodeTableModel::columnAt(index.column());
    if (!roleOf(column))
        return false;
    switch (event->type()) {
    case QEvent::MouseButtonRelease: {
        const auto *mouse = static_cast<const QMouseEvent *>(event);
        const bool isPlainClick = mouse->button() == Qt::LeftButton &&
                                  !(mouse->modifiers() & (Qt::ShiftModifier | Qt::ControlModifier));
        if (!isPlainClick || !option.rect.contains(mouse->position().toPoint()))
            return false;
        break;
    }
    case QEvent::MouseButtonDblClick:
        return true; // Ignore the double click: each mouse release toggles the box.
    case QEvent::KeyPress:
        if (static_cast<const QKeyEvent *>(event)->key() != Qt::Key_Space)
            return false;
        break;
    default:
        return false;
    }
    emit roleToggled(index.row(), column);
    return true;
}

} // namespace das
