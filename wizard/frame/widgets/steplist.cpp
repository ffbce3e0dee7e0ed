#include "frame/widgets/steplist.h"

#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/look/grid.h"
#include "frame/look/icons.h"
#include "frame/steps/stepmodel.h"
#include "frame/widgets/edges.h"
#include "frame/widgets/stateicon.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

namespace das {

namespace {

/// The rectangles of the parts of a step's row, before mirroring for right-to-left layouts.
struct StepRowGeometry {
    explicit StepRowGeometry(const QRect &row)
    {
        const Grid grid(QApplication::font());
        highlightRect = row.adjusted(grid.lines(1.0 / 3), 0, -grid.lines(1.0 / 3), 0);
        const int iconSize = grid.lines(11.0 / 9);
        icon = QRect(row.left() + grid.lines(), row.top() + (row.height() - iconSize) / 2, iconSize,
                     iconSize);
        title = QRect(icon.right() + 1 + grid.lines(1.0 / 2), row.top() + grid.lines(1.0 / 4), 0,
                      grid.lines());
        title.setRight(row.right() - grid.lines(1.0 / 3));
        summary = title.translated(0, grid.lines());
        summary.setHeight(Grid(scaledFont(QApplication::font(), 0.9)).lines());
    }

    QRect highlightRect;
    QRect icon;
    QRect title;
    QRect summary;
};

/// Drops comma-separated parts from the end of `text` until it fits into `width` pixels: "2 errors,
/// 1 warning" becomes "2 errors". The first part is elided if it is still too wide.
QString shortenedToFit(const QString &text, const QFont &font, int width)
{
    const QFontMetrics metrics(font);
    QString shortenedText = text;
    while (metrics.horizontalAdvance(shortenedText) > width) {
        if (!shortenedText.contains(u", "_s))
            return metrics.elidedText(shortenedText, Qt::ElideRight, width);
        shortenedText.truncate(shortenedText.lastIndexOf(u", "_s));
    }
    return shortenedText;
}

/// Paints the number of a step in a circle, which is filled for the current step.
void paintStepNumber(QPainter &painter, const QRectF &rect, const QModelIndex &step,
                     const QPalette &palette)
{
    const bool isCurrent = step.data(StepModel::CurrentRole).toBool();
    painter.setPen(isCurrent ? accentColour(palette) : outlineColour(palette));
    painter.setBrush(isCurrent ? QBrush(accentColour(palette)) : QBrush());
    painter.drawEllipse(rect.adjusted(1, 1, -1, -1));
    painter.setPen(isCurrent ? textOnAccentColour(palette) : secondaryTextColour(palette));
    painter.setFont(scaledFont(QApplication::font(), 0.9));
    painter.drawText(rect, Qt::AlignCenter, QString::number(step.row() + 1));
}

/// Paints the number of a step that is current or not visited, and otherwise its state.
void paintStepMark(QPainter &painter, const QRect &rect, const QModelIndex &step,
                   const QStyleOptionViewItem &option)
{
    const auto state = step.data(StepModel::StateRole).value<State>();
    if (state == State::NotChecked ||
        (step.data(StepModel::CurrentRole).toBool() && state != State::Running))
        paintStepNumber(painter, rect, step, option.palette);
    else
        paintStateIcon(painter, rect, state == State::None ? u"skipped"_s : stateIconName(state),
                       option);
}

/// Paints the icon of a page at the start of `row`. The end shows a state that needs attention, or
/// else a dot for settings that are not deployed.
void paintPageMarks(QPainter &painter, const QRect &row, const QModelIndex &step,
                    const QStyleOptionViewItem &option)
{
    const Grid grid(QApplication::font());
    const QSize size(grid.lines(8.0 / 9), grid.lines(8.0 / 9));
    const QRect area = row.adjusted(grid.lines(), 0, -grid.lines(), 0);
    const QRect start =
        QStyle::alignedRect(option.direction, Qt::AlignLeft | Qt::AlignVCenter, size, area);
    const QRect end =
        QStyle::alignedRect(option.direction, Qt::AlignRight | Qt::AlignVCenter, size, area);
    const QColor colour = step.data(StepModel::CurrentRole).toBool()
                              ? accentColour(option.palette)
                              : secondaryTextColour(option.palette);
    painter.drawPixmap(start, iconPixmap(step.data(StepModel::IconRole).toString(), colour, colour,
                                         size, painter.device()->devicePixelRatioF()));
    const auto state = step.data(StepModel::StateRole).value<State>();
    const bool isPending = step.data(StepModel::PendingRole).toBool();
    if (state == State::Error ||
        (!isPending && (state == State::Warning || state == State::Running))) {
        paintStateIcon(painter, end, stateIconName(state), option);
    } else if (isPending) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(accentColour(option.palette));
        painter.drawEllipse(QRectF(end).center(), end.width() / 4.0, end.width() / 4.0);
    }
}

int headingHeightOfStep(const QModelIndex &step)
{
    return step.data(StepModel::HeadingRole).toString().isEmpty()
               ? 0
               : Grid(QApplication::font()).lines(2.6);
}

/// Paints a step with its state icon, title and summary.
class StepDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
};

void StepDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    const QString title = index.data(Qt::DisplayRole).toString();
    const QRect row = option.rect.adjusted(0, headingHeightOfStep(index), 0, 0);
    const StepRowGeometry geometry(row);
    const auto toVisualRect = [&option](const QRect &rect) {
        return QStyle::visualRect(option.direction, option.rect, rect);
    };
    const bool isCurrentStep = index.data(StepModel::CurrentRole).toBool();
    const bool isEnabled = index.flags().testFlag(Qt::ItemIsEnabled);
    const bool isFocusedRow = option.state.testFlag(QStyle::State_HasFocus);
    const qreal radius = Grid(QApplication::font()).controlRadius();
    painter->setPen(Qt::NoPen);
    if (isCurrentStep || (isEnabled && option.state.testFlag(QStyle::State_MouseOver))) {
        painter->setBrush(isCurrentStep
                              ? selectionBackgroundColour(option.palette)
                              : colourUnderPointer(panelColour(option.palette), option.palette));
        painter->drawRoundedRect(geometry.highlightRect, radius, radius);
    }
    const QColor accent = QApplication::palette().color(QPalette::Active, QPalette::Highlight);
    if (isFocusedRow && option.widget != nullptr && option.widget->hasFocus()) {
        painter->setPen(QPen(accent, 2));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(QRectF(geometry.highlightRect).adjusted(1, 1, -1, -1), radius,
                                 radius);
    }
    const auto alignment = static_cast<int>(
        QStyle::visualAlignment(option.direction, Qt::AlignLeft | Qt::AlignVCenter));
    const auto drawTextLine = [&](const QRect &rect, const QFont &font, const QColor &colour,
                                  const QString &text) {
        painter->setFont(font);
        painter->setPen(colour);
        painter->drawText(toVisualRect(rect), alignment,
                          withBidiIsolates(shortenedToFit(text, font, rect.width())));
    };
    const QColor textColour = option.palette.color(QPalette::Active, QPalette::Text);
    const QColor secondaryColour = secondaryTextColour(option.palette);
    const QFont titleFont =
        scaledFont(QApplication::font(), 1, isCurrentStep ? QFont::DemiBold : QFont::Normal);
    const QColor titleColour = isEnabled || isCurrentStep ? textColour : secondaryColour;
    if (index.data(StepModel::IconRole).toString().isEmpty()) {
        const QString summary = index.data(StepModel::SummaryRole).toString();
        // Centre the title vertically if there is no summary.
        const int titleOffset = summary.isEmpty() ? geometry.summary.height() / 2 : 0;
        paintStepMark(*painter, toVisualRect(geometry.icon), index, option);
        drawTextLine(geometry.title.translated(0, titleOffset), titleFont, titleColour, title);
        drawTextLine(geometry.summary, scaledFont(QApplication::font(), 0.9), secondaryColour,
                     summary);
    } else {
        const Grid grid(QApplication::font());
        paintPageMarks(*painter, row, index, option);
        drawTextLine(row.adjusted(grid.lines(2.45), 0, -grid.lines(2), 0), titleFont, titleColour,
                     title);
        drawTextLine({geometry.icon.left(), row.top() - grid.lines(1.4), geometry.title.width(),
                      grid.lines(1.2)},
                     scaledFont(QApplication::font(), 0.9, QFont::DemiBold), secondaryColour,
                     index.data(StepModel::HeadingRole).toString());
    }
    painter->restore();
}

QSize StepDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const Grid grid(QApplication::font());
    const int width = option.rect.width();
    if (!index.data(StepModel::IconRole).toString().isEmpty())
        return {width, headingHeightOfStep(index) + grid.lines(1.8)};
    const int summary = QFontMetrics(scaledFont(QApplication::font(), 0.9)).height();
    return {width, QFontMetrics(QApplication::font()).height() + summary + grid.lines(5.0 / 9)};
}

} // namespace

StepList::StepList(StepModel &model, QWidget *parent) : QListView(parent)
{
    setObjectName(u"stepList"_s);
    setAccessibleName(tr("Steps"));
    setModel(&model);
    setItemDelegate(new StepDelegate(this));
    setFrameShape(QFrame::NoFrame);
    addScrollEdges(*this);
    setSelectionMode(QAbstractItemView::SingleSelection);
    setEditTriggers(QAbstractItemView::NoEditTriggers);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setSpacing(Grid(this).lines(1.0 / 8));
    viewport()->setAutoFillBackground(false);
    setMouseTracking(true);
    connect(this, &QListView::clicked, this, &StepList::activateStep);
}

void StepList::activateStep(const QModelIndex &index)
{
    if (index.flags().testFlag(Qt::ItemIsEnabled))
        emit stepChosen(index.data(StepModel::IdRole).toString());
}

void StepList::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QListView::keyPressEvent(event);
    activateStep(currentIndex());
    event->accept();
}

} // namespace das
