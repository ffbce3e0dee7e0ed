#include "frame/widgets/issuesview.h"

#include "base/support/result.h"
#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/look/grid.h"
#include "frame/look/icons.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/rowsmodel.h"

#include <QClipboard>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTextLayout>

namespace das {

namespace {

/// Lays out text wrapped to a width in pixels. Long words such as paths are broken if necessary.
class WrappedText {
public:
    WrappedText(const QString &text, const QFont &font, int width, Qt::LayoutDirection direction)
        : m_layout(withBidiIsolates(text), font)
    {
        QTextOption option;
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        option.setTextDirection(Qt::LayoutDirectionAuto);
        option.setAlignment(QStyle::visualAlignment(direction, Qt::AlignLeft));
        m_layout.setTextOption(option);
        m_layout.beginLayout();
        qreal y = 0;
        for (QTextLine line = m_layout.createLine(); line.isValid(); line = m_layout.createLine()) {
            line.setLineWidth(width);
            line.setPosition({0, y});
            y += line.height();
        }
        m_layout.endLayout();
        m_height = text.isEmpty() ? 0 : qCeil(y);
    }

    int height() const { return m_height; }
    void draw(QPainter *painter, const QPoint &position) const { m_layout.draw(painter, position); }

private:
    QTextLayout m_layout;
    int m_height = 0;
};

/// The positions and wrapped texts of one IssueRow at a given width in pixels.
struct IssueRowLayout {
    IssueRowLayout(const IssueRow &row, const QFont &font, int width, Qt::LayoutDirection direction)
        : grid(font),
          textIndent(grid.lines(2.0 / 3) +
                     (row.icon.isEmpty() ? 0 : iconSize() + grid.lines(1.0 / 2))),
          textWidth(qMax(grid.chars(10), width - textIndent - grid.lines(2.0 / 3))),
          title(row.title, scaledFont(font, 1, QFont::DemiBold), textWidth, direction),
          detail(row.detail, font, textWidth, direction),
          location(row.location, scaledFont(font, 0.9), textWidth, direction)
    {
    }

    static int iconSize() { return QApplication::style()->pixelMetric(QStyle::PM_SmallIconSize); }
    int gap() const { return grid.lines(1.0 / 2); }
    int height() const
    {
        return gap() + title.height() + detail.height() + location.height() + gap();
    }

    Grid grid;
    int textIndent; ///< The offset of the texts from the row's leading edge, in pixels.
    int textWidth;
    WrappedText title;
    WrappedText detail;
    WrappedText location;
};

class IssueRowDelegate : public QStyledItemDelegate {
public:
    explicit IssueRowDelegate(IssuesView *view) : QStyledItemDelegate(view), m_view(view) {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const IssueRowLayout row(m_view->rows()[index.row()], option.font,
                                 m_view->viewport()->width(), option.direction);
        return {0, row.height()};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const IssueRow &row = m_view->rows()[index.row()];
        const IssueRowLayout layout(row, option.font, option.rect.width(), option.direction);
        painter->save();
        paintBackground(painter, option, row, index.row() == 0);
        const int iconSize = IssueRowLayout::iconSize();
        const int top = option.rect.top() + layout.gap();
        const QRect iconRect(option.rect.left() + layout.grid.lines(2.0 / 3),
                             top + qMax(0, (layout.grid.lines() - iconSize + 1) / 2), iconSize,
                             iconSize);
        if (!row.icon.isEmpty())
            icon(row.icon).paint(painter,
                                 QStyle::visualRect(option.direction, option.rect, iconRect));
        const QRect textRect(option.rect.left() + layout.textIndent, top, layout.textWidth, 0);
        QPoint position = QStyle::visualRect(option.direction, option.rect, textRect).topLeft();
        painter->setPen(option.palette.color(QPalette::Active, QPalette::Text));
        layout.title.draw(painter, position);
        painter->setPen(secondaryTextColour(option.palette));
        position.ry() += layout.title.height();
        layout.detail.draw(painter, position);
        position.ry() += layout.detail.height();
        layout.location.draw(painter, position);
        painter->restore();
    }

private:
    static void paintBackground(QPainter *painter, const QStyleOptionViewItem &option,
                                const IssueRow &row, bool isFirstRow)
    {
        const bool hasSeverityTint = row.severity && *row.severity != Severity::Hint;
        if (hasSeverityTint)
            painter->fillRect(option.rect, severityBackgroundColour(*row.severity, option.palette));
        if (!isFirstRow && (!row.icon.isEmpty() || row.isHeading()))
            painter->fillRect(option.rect.left(), option.rect.top(), option.rect.width(), 1,
                              hairlineColour(option.palette));
        if (option.state.testFlag(QStyle::State_HasFocus)) {
            painter->setPen(
                QPen(QApplication::palette().color(QPalette::Active, QPalette::Highlight), 2));
            painter->drawRect(option.rect.adjusted(1, 1, -1, -1));
        }
    }

    IssuesView *m_view;
};

QString accessibleRowText(const IssueRow &row)
{
    QStringList textParts{row.severity ? severityName(*row.severity) : QString(), row.title,
                          row.detail, row.location};
    textParts.removeAll({});
    return textParts.join(u", "_s);
}

class IssuesModel : public RowsModel<IssueRow> {
public:
    using RowsModel::RowsModel;

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!checkIndex(index, CheckIndexOption::IndexIsValid))
            return {};
        return role == Qt::AccessibleTextRole ? accessibleRowText(rows()[index.row()])
                                              : RowsModel::data(index, role);
    }
    Qt::ItemFlags flags(const QModelIndex &index) const override
    {
        const bool isHeading = index.isValid() && rows()[index.row()].isHeading();
        return isHeading ? Qt::NoItemFlags : RowsModel::flags(index);
    }
};

} // namespace

IssueRow toIssueRow(const Issue &issue)
{
    QStringList textParts{withFullStop(issue.detail), withFullStop(issue.fix.label)};
    textParts.removeAll({});
    QString location = issue.place.line > 0 ? issue.place.text() : issue.place.file;
    if (issue.count > 1)
        location = IssuesView::tr("%1, the first of %2", "file and line, number of times")
                       .arg(location, QString::number(issue.count));
    textParts.prepend(withFullStop(issue.message));
    const Error clipboardText{severityName(issue.severity) + u": "_s + textParts.join(u' '),
                              issue.place.file, static_cast<int>(issue.place.line)};
    return {.icon = severityIconName(issue.severity),
            .severity = issue.severity,
            .title = issue.message,
            .detail = textParts.mid(1).join(u' '),
            .location = location,
            .planKey = issue.where,
            .clipboardText = clipboardText.text()};
}

IssuesView::IssuesView(const QString &objectName, const QString &accessibleName)
    : m_model(new IssuesModel(
          {{.title = tr("Issues"), .text = &IssueRow::title, .toolTip = &IssueRow::location}},
          this))
{
    setObjectName(objectName);
    setAccessibleName(accessibleName);
    setModel(m_model);
    setItemDelegate(new IssueRowDelegate(this));
    setWordWrap(true); // Only then does QListView recompute the heights when its width changes.
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setEditTriggers(QAbstractItemView::NoEditTriggers);
    usePaleSelectionColour(*this);
    // RowsModel updates rows in place, so recompute the row heights when the texts change.
    connect(m_model, &QAbstractItemModel::dataChanged, this,
            &IssuesView::scheduleDelayedItemsLayout);
    connect(this, &QListView::activated, this, [this](const QModelIndex &index) {
        if (const QString planKey = rows()[index.row()].planKey; !planKey.isEmpty())
            emit chosen(planKey);
    });
}

void IssuesView::setRows(const QList<IssueRow> &rows)
{
    m_model->setRows(rows);
}

const QList<IssueRow> &IssuesView::rows() const
{
    return m_model->rows();
}

void IssuesView::selectFirstIssue()
{
    const auto first = std::ranges::find_if_not(rows(), &QString::isEmpty, &IssueRow::icon);
    setCurrentIndex(m_model->index(static_cast<int>(first - rows().begin()), 0));
}

void IssuesView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy) && currentIndex().isValid())
        QGuiApplication::clipboard()->setText(rows()[currentIndex().row()].clipboardText);
    else
        QListView::keyPressEvent(event);
}

} // namespace das
