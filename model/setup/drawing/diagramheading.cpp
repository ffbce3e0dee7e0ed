#include "setup/drawing/diagramheading.h"

#include "base/support/text.h"
#include "setup/drawing/primitives.h"

#include <algorithm>

namespace das {

namespace {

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

TopologyDiagram withHeading(const TopologyDiagram &diagram, const DiagramHeading &heading,
                            const TextMeasure &measure)
{
    constexpr qreal kPageMargin = 24;
    constexpr qreal kSectionGap = 16;
    constexpr qreal kNameFontSize = 20;
    const qreal width = diagram.bounds.width();
    TopologyDiagram page;
    place(page,
          layOutText({paragraph(heading.name, ColourRole::Text, true)},
                     {.width = width, .pixelSize = kNameFontSize}, measure),
          {kPageMargin, kPageMargin});
    const QRectF summary = place(page,
                                 layOutText({paragraph(heading.summary, ColourRole::Secondary),
                                             paragraph(heading.origin, ColourRole::Secondary)},
                                            {width}, measure),
                                 {kPageMargin, std::max(kPageMargin, page.bounds.bottom())});
    place(page, diagram, {kPageMargin, summary.bottom() + kSectionGap});
    QList<Paragraph> notes;
    for (const QString &note : diagram.notes)
        notes.append(paragraph(note));
    place(page, layOutText(notes, {width}, measure),
          {kPageMargin, page.bounds.bottom() + kSectionGap});
    page.bounds = QRectF(QPointF(), page.bounds.bottomRight() + QPointF(kPageMargin, kPageMargin));
    page.description = diagram.description;
    return page;
}

} // namespace das
