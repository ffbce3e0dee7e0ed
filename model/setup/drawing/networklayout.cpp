#include "setup/drawing/networklayout.h"

#include "base/support/text.h"
#include "setup/drawing/groupgrid.h"
#include "setup/drawing/networkcards.h"

#include <algorithm>
#include <cmath>

namespace das {

namespace {

constexpr qreal kLinkLength = 112;
constexpr qreal kLinkLabelInset = 6;
constexpr qreal kPeerGap = 10;
constexpr qreal kMinimumServiceWidth = 170;
constexpr qreal kMaximumServiceWidth = 330;
constexpr qreal kPreferredFrameWidth = 320;
constexpr qreal kMaximumFrameWidth = 460;

/// The place of a column of peers, which lies beside the frame of the nodes.
struct PeerColumn {
    qreal frameEdge = 0; ///< The x coordinate of the frame's nearer edge.
    qreal cardWidth = 0;
    bool isLeftOfFrame = false;
    qreal top = 0; ///< The y coordinate of the next peer.
};

/// Adds an arrow along `line`. Its ports are above it, and the word for its encryption is below it.
/// The line is moved down to make room for the ports. Returns the lowest y coordinate.
qreal addLink(TopologyDiagram &diagram, const QString &id, const NetworkLink &link, QLineF line,
              const TextMeasure &measure)
{
    constexpr qreal kGapAroundLine = 4;
    const bool isEncrypted = link.encryption == Encryption::Encrypted;
    const bool isPlain = link.encryption == Encryption::NotEncrypted;
    const ColourRole colour = stateColour(isEncrypted ? State::Passed
                                          : isPlain   ? State::Warning
                                                      : State::NotChecked);
    const TextFrame frame{.width = kLinkLength - 2 * kLinkLabelInset, .anchor = TextAnchor::Middle};
    const qreal left = std::min(line.x1(), line.x2()) + kLinkLabelInset;
    const QRectF ports =
        place(diagram, layOutText({paragraph(link.ports)}, frame, measure), {left, line.y1()});
    line.translate(0, ports.height() + kGapAroundLine);
    addArrow(diagram, id, line);
    diagram.arrows.last().colour = colour;
    diagram.arrows.last().isDashed = !isEncrypted;
    return place(diagram, layOutText({paragraph(link.encryptionLabel(), colour)}, frame, measure),
                 {left, line.y1() + kGapAroundLine})
        .bottom();
}

void addPeers(TopologyDiagram &diagram, const QList<NetworkPeer> &peers, bool areClients,
              PeerColumn &column, const TextMeasure &measure)
{
    const qreal cardEdge = column.frameEdge + (column.isLeftOfFrame ? -kLinkLength : kLinkLength);
    for (const NetworkPeer &peer : peers) {
        qreal y = column.top;
        for (const NetworkLink &link : peer.links) {
            const QLineF line = areClients ? QLineF(cardEdge, y, column.frameEdge, y)
                                           : QLineF(column.frameEdge, y, cardEdge, y);
            y = addLink(diagram, u"link:%1"_s.arg(diagram.arrows.size()), link, line, measure) +
                kPeerGap;
        }
        TopologyDiagram card = layOutCard(peer.card, column.cardWidth, measure);
        // The card must reach down to its last arrow.
        QRectF &box = card.boxes.first().rect;
        box.setHeight(std::max(box.height(), y - kPeerGap - column.top));
        card.bounds |= box;
        column.top =
            place(diagram, std::move(card),
                  {column.isLeftOfFrame ? cardEdge - column.cardWidth : cardEdge, column.top})
                .bottom() +
            kPeerGap;
    }
}

qreal widestCardOf(const QList<NetworkPeer> &peers, const TextMeasure &measure)
{
    qreal width = 0;
    for (const NetworkPeer &peer : peers)
        width = std::max(width, cardWidth(peer.card, measure));
    return width;
}

/// Returns the networks and the cards of the nodes' own ports, one below the other.
TopologyDiagram layOutNodes(const NetworkContent &content, qreal width, const TextMeasure &measure)
{
    TopologyDiagram shapes;
    qreal top = 0;
    for (const CardGroup &network : content.networks)
        top =
            place(shapes, layOutGroup(network, width, measure), {0, top}).bottom() + kGroupPadding;
    for (const Card &card : content.portCards)
        top = place(shapes, layOutCard(card, width, measure), {0, top}).bottom() + kGroupPadding;
    return shapes;
}

QString describeNetwork(const TopologyDiagram &diagram)
{
    QStringList sentences;
    for (const DiagramBox &box : diagram.boxes) {
        if (box.kind == BoxKind::Card)
            sentences.append(u"%1: %2."_s.arg(box.label, box.details.join(u", "_s)));
    }
    return sentences.join(u' ');
}

} // namespace

TopologyDiagram layoutNetwork(const ClusterPlan &plan, const ProductProfile *profile,
                              const TopologyState &state, const LayoutOptions &options)
{
    if (profile == nullptr)
        return {};
    const TextMeasure &measure = options.measure;
    const NetworkContent content = networkContent(plan, *profile, state, options.unfoldedIds);
    qreal minimumFrameWidth = kMinimumServiceWidth - kGroupPadding;
    for (const CardGroup &network : content.networks)
        minimumFrameWidth =
            std::max(minimumFrameWidth, groupWidth(network, 1, measure) + 2 * kGroupPadding);
    const qreal clientWidth =
        std::min(widestCardOf(content.clients, measure), kMinimumServiceWidth);
    // The clients move to the column of the services if the drawing would be too wide otherwise.
    qreal room = std::floor(options.availableWidth) - kLinkLength;
    const bool areClientsLeft =
        room - clientWidth - kLinkLength >=
        std::max(minimumFrameWidth, kPreferredFrameWidth) + kMinimumServiceWidth;
    room -= areClientsLeft ? clientWidth + kLinkLength : 0;
    const qreal serviceWidth = std::clamp(
        std::min(widestCardOf(content.services, measure),
                 room - std::max(minimumFrameWidth, areClientsLeft ? kPreferredFrameWidth : 0)),
        kMinimumServiceWidth, kMaximumServiceWidth);
    const qreal frameWidth =
        std::max(minimumFrameWidth, std::min(room - serviceWidth, kMaximumFrameWidth));

    TopologyDiagram diagram;
    addBox(
        diagram,
        {.id = u"group:nodes"_s, .kind = BoxKind::Group, .radius = 10, .edge = ColourRole::Edge});
    PeerColumn left{.cardWidth = clientWidth, .isLeftOfFrame = true};
    PeerColumn right{.frameEdge = frameWidth, .cardWidth = serviceWidth};
    addPeers(diagram, content.clients, true, areClientsLeft ? left : right, measure);
    const QRectF nodes =
        place(diagram, layOutNodes(content, frameWidth - 2 * kGroupPadding, measure),
              {kGroupPadding, kGroupPadding});
    addPeers(diagram, content.services, false, right, measure);
    const QRectF frame(
        0, 0, frameWidth,
        std::max(nodes.bottom() + kGroupPadding, std::max(left.top, right.top) - kPeerGap));
    diagram.boxes.first().rect = frame;
    diagram.bounds |= frame;
    place(diagram,
          layOutText({paragraph(Text::tr("An arrow points from the side that connects."),
                                ColourRole::Secondary)},
                     {.width = diagram.bounds.right()}, measure),
          {0, frame.bottom() + kGroupPadding});
    diagram.description = describeNetwork(diagram);
    return diagram;
}

} // namespace das
