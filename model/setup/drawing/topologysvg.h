#pragma once

#include "setup/drawing/diagramheading.h"

#include <QByteArray>

namespace das {

/// Returns the drawing as an SVG 1.1 document, below its heading and with the light palette on
/// white. The output is reproducible, so the same diagram and title always give the same bytes.
QByteArray topologySvg(const TopologyDiagram &diagram, const DiagramHeading &title);

/// Returns the drawing without a title, as an <svg> element for an HTML page. The element scales to
/// the width of its container.
QByteArray topologyInlineSvg(const TopologyDiagram &diagram);

} // namespace das
