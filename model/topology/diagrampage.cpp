#include "topology/diagrampage.h"

#include "support/text.h"
#include "topology/textmeasure.h"

#include <algorithm>

namespace das {

namespace {

constexpr qreal kMargin = 38;
constexpr qreal kTitleHeight = 62;
constexpr qreal kMaxScale = 1.35;

QString patternTitle(Pattern pattern)
{
    switch (pattern) {
    case Pattern::FullyDistributed:
        return Text::tr("fully distributed");
    case Pattern::MinimumHa:
        return Text::tr("minimum high availability");
    case Pattern::Custom:
        break;
    }
    return Text::tr("custom");
}

/// Appends a text such as "1 node" or "7 nodes", unless `count` is 0.
void appendCount(QStringList &parts, qsizetype count, const QString &singular,
                 const QString &plural)
{
    if (count == 1)
        parts.append(singular);
    else if (count > 1)
        parts.append(plural.arg(QString::number(count)));
}

} // namespace

SvgTitle svgTitle(const QString &planName, const ClusterPlan &plan, const ProductProfile *profile,
                  const TopologyState &state)
{
    QStringList parts{profile == nullptr ? plan.product : profile->title,
                      patternTitle(plan.pattern)};
    appendCount(parts, plan.nodes.size(), Text::tr("1 node"), Text::tr("%1 nodes"));
    appendCount(parts, state.errors, Text::tr("1 error"), Text::tr("%1 errors"));
    appendCount(parts, state.warnings, Text::tr("1 warning"), Text::tr("%1 warnings"));
    appendCount(parts, state.hints, Text::tr("1 hint"), Text::tr("%1 hints"));
    parts.removeAll(QString());
    return {planName, parts.join(", "_L1)};
}

DiagramPage diagramPage(const TopologyDiagram &diagram, const SvgTitle &title)
{
    const QSizeF availableSize(kDiagramPageSize.width() - 2 * kMargin,
                               kDiagramPageSize.height() - 2 * kMargin - kTitleHeight);
    const QString origin = elidedMiddle(drawable(title.origin), availableSize.width() / 2, 12);
    const qreal nameWidth = availableSize.width() - textWidth(origin, 12) - kMargin;
    DiagramPage page;
    page.scale = std::min({kMaxScale, availableSize.width() / diagram.bounds.width(),
                           availableSize.height() / diagram.bounds.height()});
    page.origin =
        QPointF(kDiagramPageSize.width() / 2, kMargin + kTitleHeight + availableSize.height() / 2) -
        diagram.bounds.center() * page.scale;
    constexpr TextStyle kNameStyle{20, true};
    constexpr TextStyle kSubtitleStyle{12, false, ColourRole::Secondary};
    const QString name = elidedMiddle(drawable(title.name), nameWidth, 20, true);
    const QString summary = elidedMiddle(drawable(title.summary), availableSize.width(), 12);
    page.title = {{name, {kMargin, kMargin + 20}, TextAnchor::Left, kNameStyle},
                  {summary, {kMargin, kMargin + 41}, TextAnchor::Left, kSubtitleStyle},
                  {origin,
                   {kDiagramPageSize.width() - kMargin, kMargin + 17},
                   TextAnchor::Right,
                   kSubtitleStyle}};
    return page;
}

} // namespace das
