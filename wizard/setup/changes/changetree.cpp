#include "setup/changes/changetree.h"

#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/widgets/controls.h"
#include "setup/changes/changetreemodel.h"

#include <QPainter>
#include <QStyledItemDelegate>

namespace das {

namespace {

using Model = ChangeTreeModel;

/// A text that is elided to fewer characters, such as "c…f", tells the reader nothing.
constexpr qsizetype kMinElidedLength = 6;

bool isSettingChangeRow(const QModelIndex &index)
{
    return index.data(Model::KindRole).toInt() == int(Model::Kind::Change);
}

/// Draws several texts side by side on one line. Each text is aligned to the left or right end of
/// the space that is still free.
class LinePainter {
public:
    LinePainter(QPainter &painter, const QStyleOptionViewItem &option, const QRect &line)
        : m_painter(painter),
          m_option(option),
          m_remainingRect(line)
    {
    }

    void drawRightAlignedText(const QString &text, const QFont &font, const QColor &colour)
    {
        const int width = QFontMetrics(font).horizontalAdvance(text);
        QRect textRect = m_remainingRect;
        textRect.setLeft(m_remainingRect.right() + 1 - width);
        draw(text, textRect, font, colour);
        if (!text.isEmpty())
            m_remainingRect.setRight(textRect.left() - Grid(m_option.font).lines(1.0 / 2));
    }
    /// Draws `text`, elided if necessary, at the left end of the remaining free space.
    void drawLeftAlignedText(const QString &text, const QFont &font, const QColor &colour,
                             Qt::TextElideMode elideMode = Qt::ElideMiddle)
    {
        const QFontMetrics metrics(font);
        const QString visibleText = metrics.elidedText(text, elideMode, m_remainingRect.width());
        if (visibleText != text && visibleText.size() < kMinElidedLength)
            return;
        draw(visibleText, m_remainingRect, font, colour);
        m_remainingRect.setLeft(m_remainingRect.left() + metrics.horizontalAdvance(visibleText) +
                                Grid(m_option.font).lines(1.0 / 2));
    }

private:
    void draw(const QString &text, const QRect &textRect, const QFont &font, const QColor &colour)
    {
        m_painter.setFont(font);
        m_painter.setPen(colour);
        const Qt::Alignment alignment =
            QStyle::visualAlignment(m_option.direction, Qt::AlignLeft) | Qt::AlignVCenter;
        m_painter.drawText(QStyle::visualRect(m_option.direction, m_option.rect, textRect),
                           int(alignment) | Qt::TextSingleLine, withBidiIsolates(text));
    }

    QPainter &m_painter;
    const QStyleOptionViewItem &m_option;
    QRect m_remainingRect;
};

class ChangeRowDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        QStyleOptionViewItem item = option;
        initStyleOption(&item, index);
        const QIcon rowIcon = item.icon;
        item.text.clear();
        item.icon = {};
        const QStyle *style = item.widget->style();
        style->drawPrimitive(QStyle::PE_PanelItemViewItem, &item, painter, item.widget);

        painter->save();
        const Grid grid(item.font);
        const QColor textColour = item.palette.color(QPalette::Active, QPalette::Text);
        const QColor secondaryColour = secondaryTextColour(item.palette);
        const QFont smallFont = scaledFont(item.font, 0.9);
        QRect line = item.rect.adjusted(grid.lines(1.0 / 6), 0, -grid.lines(1.0 / 3), 0);
        if (isSettingChangeRow(index)) {
            const int gap = grid.lines(1.0 / 8);
            QRect first(line.left(), line.top() + gap, line.width(), line.height() / 2 - gap);
            LinePainter title(*painter, item, first);
            title.drawRightAlignedText(index.data(Model::CountRole).toString(), smallFont,
                                       secondaryColour);
            title.drawLeftAlignedText(index.data().toString(), item.font, textColour,
                                      Qt::ElideRight);
            LinePainter(*painter, item, first.translated(0, first.height()))
                .drawLeftAlignedText(index.data(Model::DetailRole).toString(), smallFont,
                                     secondaryColour, Qt::ElideRight);
        } else {
            const int iconSize = style->pixelMetric(QStyle::PM_SmallIconSize);
            QRect textRect(line.left(), line.center().y() - iconSize / 2, iconSize, iconSize);
            rowIcon.paint(painter, QStyle::visualRect(item.direction, item.rect, textRect));
            line.setLeft(textRect.right() + grid.lines(1.0 / 3));
            LinePainter texts(*painter, item, line);
            texts.drawRightAlignedText(index.data(Model::CountRole).toString(), smallFont,
                                       secondaryColour);
            texts.drawLeftAlignedText(index.data().toString(), item.font, textColour);
            texts.drawLeftAlignedText(index.data(Model::DetailRole).toString(), smallFont,
                                      secondaryColour);
        }
        painter->restore();
    }

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Grid grid(option.font);
        return {grid.chars(20), isSettingChangeRow(index) ? grid.lines(2.3) : grid.lines(1.5)};
    }
};

} // namespace

ChangeTree::ChangeTree(ChangeTreeModel &changes) : m_changes(changes)
{
    setModel(&changes);
    setItemDelegate(new ChangeRowDelegate(this));
    setObjectName(u"changesTree"_s);
    setAccessibleName(tr("Changes"));
    setHeaderHidden(true);
    setIndentation(Grid(this).lines(4.0 / 5));
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    usePaleSelectionColour(*this);
}

void ChangeTree::search(const QString &text)
{
    // After a search, expand at most this many rows of the tree, which is enough to fill the
    // screen.
    constexpr int kMaxExpandedRows = 30;
    const int node = currentIndex().data(Model::NodeRole).toInt();
    const int file = currentIndex().data(Model::FileRole).toInt();
    m_changes.search(text);
    for (int row = 0; !text.isEmpty() && row < std::min(kMaxExpandedRows, m_changes.rowCount());
         ++row)
        expandRecursively(m_changes.index(row, 0));
    if (const QModelIndex currentFile = m_changes.indexOf(node, file); currentFile.isValid())
        setCurrentIndex(currentFile);
    else
        goToFirstFile();
}

void ChangeTree::goToFirstFile()
{
    const QModelIndex top = m_changes.index(0, 0);
    expand(top);
    const bool isFile = top.data(Model::FileRole).toInt() >= 0;
    setCurrentIndex(isFile ? top : m_changes.index(0, 0, top));
}

bool ChangeTree::selectAdjacentFile(int node, int file, bool forward)
{
    QModelIndex index = currentIndex();
    if (!index.isValid())
        index = m_changes.index(0, 0);
    while (index.isValid()) {
        if (m_changes.hasChildren(index) && index.data(Model::FileRole).toInt() < 0)
            expand(index);
        index = forward ? indexBelow(index) : indexAbove(index);
        if (!forward && index.isValid() && !isExpanded(index) &&
            index.data(Model::FileRole).toInt() < 0) {
            expand(index);
            index = m_changes.index(m_changes.rowCount(index) - 1, 0, index);
        }
        const int candidateFileIndex = index.data(Model::FileRole).toInt();
        const int candidateNodeIndex = index.data(Model::NodeRole).toInt();
        if (index.isValid() && candidateFileIndex >= 0 &&
            (candidateFileIndex != file || candidateNodeIndex != node)) {
            setCurrentIndex(index);
            return true;
        }
    }
    return false;
}

} // namespace das
