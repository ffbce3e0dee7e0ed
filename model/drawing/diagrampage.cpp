#include "drawing/diagrampage.h"

#include "drawing/textmeasure.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

constexpr qreal kDiagramPageMargin = 38;
constexpr qreal kDiagramPageTitleHeight = 62;
constexpr qreal kMaxDiagramScale = 1.35;

QString deploymentPatternTitle(Pattern pattern)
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

} // namespace

DiagramHeading diagramHeading(const QString &planName, const ClusterPlan &plan,
                              const ProductProfile *profile, const TopologyState &state)
{
    QStringList parts{profile == nullptr ? plan.product : profile->title,
                      deploymentPatternTitle(plan.pattern)};
    if (!plan.nodes.isEmpty())
        parts.append(Text::tr("%n nodes", nullptr, int(plan.nodes.size())));
    if (state.errorCount > 0)
        parts.append(Text::tr("%n errors", nullptr, state.errorCount));
    if (state.warningCount > 0)
        parts.append(Text::tr("%n warnings", nullptr, state.warningCount));
    if (state.hintCount > 0)
        parts.append(Text::tr("%n hints", nullptr, state.hintCount));
    parts.removeAll(QString());
    return {planName, parts.join(", "_L1)};
}

DiagramPage diagramPage(const TopologyDiagram &diagram, const DiagramHeading &title)
{
    const QSizeF availableSize(kDiagramPageSize.width() - 2 * kDiagramPageMargin,
                               kDiagramPageSize.height() - 2 * kDiagramPageMargin -
                                   kDiagramPageTitleHeight);
    const QString origin =
        elidedMiddle(toDrawableText(title.origin), availableSize.width() / 2, 12);
    const qreal maxPlanNameWidth =
        availableSize.width() - textWidth(origin, 12) - kDiagramPageMargin;
    DiagramPage page;
    page.scale = std::min({kMaxDiagramScale, availableSize.width() / diagram.bounds.width(),
                           availableSize.height() / diagram.bounds.height()});
    page.origin =
        QPointF(kDiagramPageSize.width() / 2,
                kDiagramPageMargin + kDiagramPageTitleHeight + availableSize.height() / 2) -
        diagram.bounds.center() * page.scale;
    constexpr TextStyle kPlanNameTextStyle{20, true};
    constexpr TextStyle kSubtitleStyle{12, false, ColourRole::Secondary};
    const QString name = elidedMiddle(toDrawableText(title.name), maxPlanNameWidth, 20, true);
    const QString summary = elidedMiddle(toDrawableText(title.summary), availableSize.width(), 12);
    page.title = {
        {name, {kDiagramPageMargin, kDiagramPageMargin + 20}, TextAnchor::Left, kPlanNameTextStyle},
        {summary, {kDiagramPageMargin, kDiagramPageMargin + 41}, TextAnchor::Left, kSubtitleStyle},
        {origin,
         {kDiagramPageSize.width() - kDiagramPageMargin, kDiagramPageMargin + 17},
         TextAnchor::Right,
         kSubtitleStyle}};
    return page;
}

} // namespace das
