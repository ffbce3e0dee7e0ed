#include "setup/product/patternpicture.h"

#include "frame/look/colours.h"
#include "frame/look/grid.h"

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

QList<NodeBox> nodeBoxesForPattern(Pattern pattern)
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

// The dimensions of the boxes that represent nodes, as multiples of the font's line height.
constexpr qreal kNodeBoxWidth = 2.15;
constexpr qreal kDistanceBetweenBoxColumns = 2.74;
constexpr qreal kPictureTopMargin = 0.4;
constexpr qreal kNodeBoxCornerRadius = 1.0 / 6;

QRectF nodeBoxRect(const NodeBox &box, const Grid &grid)
{
    const QPointF topLeft(box.column * grid.lines(kDistanceBetweenBoxColumns) + 0.5,
                          grid.lines(kPictureTopMargin) + box.row * grid.lines(1.52) + 0.5);
    return {topLeft, QSizeF(grid.lines(kNodeBoxWidth), grid.lines(1.1))};
}

/// Paints a coloured stripe on the box that represents a node. The stripe has one colour for each
/// of the node's roles, such as receiver or indexer.
void paintRoleColourStripe(QPainter &painter, const QRectF &box, const Grid &grid, Roles roles,
                           const QPalette &palette)
{
    const QList<Role> stripeRoles = rolesAsList(roles);
    if (stripeRoles.isEmpty())
        return;
    QPainterPath outline;
    outline.addRoundedRect(box, grid.lines(kNodeBoxCornerRadius), grid.lines(kNodeBoxCornerRadius));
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

PatternPicture::PatternPicture(Pattern pattern) : m_pattern(pattern)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

QSize PatternPicture::sizeHint() const
{
    const Grid grid(this);
    return {3 * grid.lines(kDistanceBetweenBoxColumns) + grid.lines(kNodeBoxWidth) + 1,
            grid.lines(4.6) + grid.lines(kPictureTopMargin)};
}

void PatternPicture::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Grid grid(this);
    const QList<NodeBox> boxes = nodeBoxesForPattern(m_pattern);
    const QColor line = mixColours(palette().color(QPalette::Active, QPalette::Base),
                                   palette().color(QPalette::Active, QPalette::Text), 0.27);
    painter.setPen(line);
    const qreal connectingLineY = height() - 0.5;
    qreal first = width();
    qreal last = 0;
    for (const NodeBox &box : boxes) {
        const qreal x = qRound(nodeBoxRect(box, grid).center().x()) + 0.5;
        painter.drawLine(QPointF(x, nodeBoxRect(box, grid).bottom()), QPointF(x, connectingLineY));
        first = std::min(first, x);
        last = std::max(last, x);
    }
    painter.drawLine(QPointF(first, connectingLineY), QPointF(last, connectingLineY));
    const qreal radius = grid.lines(kNodeBoxCornerRadius);
    QPen edge(outlineColour(palette()));
    if (m_pattern == Pattern::Custom)
        edge.setStyle(Qt::DashLine);
    for (const NodeBox &box : boxes) {
        const QRectF rect = nodeBoxRect(box, grid);
        painter.setPen(Qt::NoPen);
        painter.setBrush(palette().color(QPalette::Active, QPalette::Base));
        painter.drawRoundedRect(rect, radius, radius);
        paintRoleColourStripe(painter, rect, grid, box.roles, palette());
        painter.setPen(edge);
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(rect, radius, radius);
    }
}

} // namespace das
