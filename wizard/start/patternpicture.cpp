#include "start/patternpicture.h"

#include "look/colours.h"
#include "look/grid.h"

#include <QLinearGradient>
#include <QPainter>
#include <QPainterPath>

namespace das {

namespace {

/// A node in the small picture of a deployment pattern, with its grid position and its roles.
struct NodeBox {
    int column;
    int row;
    Roles roles;
};

QList<NodeBox> patternBoxes(Pattern pattern)
{
    const Roles everyRole = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;
    switch (pattern) {
    case Pattern::FullyDistributed:
        return {{0, 0, Role::Receiver}, {0, 1, Role::Receiver}, {1, 0, Role::Analyzer},
                {1, 1, Role::Analyzer}, {2, 0, Role::Indexer},  {2, 1, Role::Indexer},
                {3, 0, Role::Dashboard}};
    case Pattern::MinimumHa:
        return {{0, 0, everyRole}, {1, 0, everyRole}};
    case Pattern::Custom:
        break;
    }
    return {{0, 0, {}}, {1, 0, {}}, {1, 1, {}}, {2, 0, {}}};
}

// The following sizes are in text lines; see Grid::lines().
constexpr qreal kBoxWidth = 2.15;
constexpr qreal kColumnPitch = 2.74;
constexpr qreal kTopGap = 0.4;
constexpr qreal kBoxRadius = 1.0 / 6;

QRectF patternBoxRect(const NodeBox &box, const Grid &grid)
{
    const QPointF corner(box.column * grid.lines(kColumnPitch) + 0.5,
                         grid.lines(kTopGap) + box.row * grid.lines(1.52) + 0.5);
    return {corner, QSizeF(grid.lines(kBoxWidth), grid.lines(1.1))};
}

/// Paints the stripe of a node's box, with one coloured band for each role.
void paintStripe(QPainter &painter, const QRectF &box, const Grid &grid, Roles roles,
                 const QPalette &palette)
{
    const QList<Role> stripeRoles = rolesAsList(roles);
    if (stripeRoles.isEmpty())
        return;
    QPainterPath outline;
    outline.addRoundedRect(box, grid.lines(kBoxRadius), grid.lines(kBoxRadius));
    painter.save();
    painter.setClipPath(outline);
    const qreal height = box.height() / static_cast<qreal>(stripeRoles.size());
    for (qsizetype i = 0; i < stripeRoles.size(); ++i)
        painter.fillRect(
            QRectF(box.left(), box.top() + static_cast<qreal>(i) * height, grid.lines(0.3), height),
            roleColour(stripeRoles[i], palette));
    painter.restore();
}

} // namespace

PatternPicture::PatternPicture(Pattern pattern, QWidget *parent)
    : QWidget(parent),
      m_pattern(pattern)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

QSize PatternPicture::sizeHint() const
{
    const Grid grid(this);
    return {3 * grid.lines(kColumnPitch) + grid.lines(kBoxWidth) + 1,
            grid.lines(4.6) + grid.lines(kTopGap)};
}

void PatternPicture::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Grid grid(this);
    const QList<NodeBox> boxes = patternBoxes(m_pattern);
    const QColor line = mixColours(palette().color(QPalette::Active, QPalette::Base),
                                   palette().color(QPalette::Active, QPalette::Text), 0.27);
    painter.setPen(line);
    const qreal networkLineY = height() - 0.5;
    qreal first = width();
    qreal last = 0;
    for (const NodeBox &box : boxes) {
        const qreal x = qRound(patternBoxRect(box, grid).center().x()) + 0.5;
        painter.drawLine(QPointF(x, patternBoxRect(box, grid).bottom()), QPointF(x, networkLineY));
        first = std::min(first, x);
        last = std::max(last, x);
    }
    painter.drawLine(QPointF(first, networkLineY), QPointF(last, networkLineY));
    const qreal radius = grid.lines(kBoxRadius);
    QPen edge(checkBoxBorderColour(palette()));
    if (m_pattern == Pattern::Custom)
        edge.setStyle(Qt::DashLine);
    for (const NodeBox &box : boxes) {
        const QRectF rect = patternBoxRect(box, grid);
        painter.setPen(Qt::NoPen);
        painter.setBrush(palette().color(QPalette::Active, QPalette::Base));
        painter.drawRoundedRect(rect, radius, radius);
        paintStripe(painter, rect, grid, box.roles, palette());
        painter.setPen(edge);
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(rect, radius, radius);
    }
}

} // namespace das
