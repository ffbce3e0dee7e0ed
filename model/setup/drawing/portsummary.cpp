#include "setup/drawing/portsummary.h"

#include "base/support/text.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

/// The label of a port in the text that summarizes a node's ports. Ports with the same
/// `categoryIndex` number are listed together, as in "HTTPS 9443, HTTP 9763."
struct PortLabel {
    /// The port's ID in the product profile. An ID such as "spark" also matches longer IDs that
    /// start with "spark.".
    QLatin1StringView id;
    int categoryIndex;
    const char *word;
};
constexpr std::array kPortLabels{
    PortLabel{"hazelcast"_L1, 0, QT_TRANSLATE_NOOP("das", "Cluster")},
    PortLabel{"https"_L1, 1, "HTTPS"},
    PortLabel{"http"_L1, 1, "HTTP"},
    PortLabel{"thrift"_L1, 2, "Thrift"},
    PortLabel{"binary"_L1, 3, QT_TRANSLATE_NOOP("das", "Binary")},
    PortLabel{"ha.eventSync"_L1, 4, QT_TRANSLATE_NOOP("das", "HA sync")},
    PortLabel{"ha.management"_L1, 4, QT_TRANSLATE_NOOP("das", "management")},
    PortLabel{"spark.master.ui"_L1, 6, QT_TRANSLATE_NOOP("das", "Spark web UI")},
    PortLabel{"spark.worker.ui"_L1, 6, QT_TRANSLATE_NOOP("das", "Spark web UI")},
    PortLabel{"spark.ui"_L1, 6, QT_TRANSLATE_NOOP("das", "Spark web UI")},
    PortLabel{"spark"_L1, 5, "Spark"},
    PortLabel{"jmx"_L1, 7, "JMX"},
};
constexpr int kOtherPortsCategoryIndex = 8;

struct LabelledPort {
    int categoryIndex;
    QString word;
    int number;
};

LabelledPort toLabelledPort(const EffectivePort &port)
{
    const auto *matchingLabel = std::ranges::find_if(kPortLabels, [&port](const PortLabel &word) {
        return port.id == word.id || port.group == word.id;
    });
    if (matchingLabel == kPortLabels.end())
        return {kOtherPortsCategoryIndex, port.description, port.number};
    return {matchingLabel->categoryIndex, Text::tr(matchingLabel->word), port.number};
}

} // namespace

QString portSummary(const QList<EffectivePort> &ports, const NodePlan &node)
{
    QList<LabelledPort> listedPorts;
    for (const EffectivePort &port : ports)
        if (port.peerKind != "none"_L1 && port.peerKind != "local"_L1)
            listedPorts.append(toLabelledPort(port));
    if (listedPorts.isEmpty())
        listedPorts.append({0, Text::tr("Cluster"), node.port});
    std::ranges::stable_sort(listedPorts, {}, &LabelledPort::categoryIndex);
    QString text;
    for (qsizetype i = 0; i < listedPorts.size(); ++i) {
        const LabelledPort &port = listedPorts[i];
        const bool startsNewCategory =
            i == 0 || listedPorts[i - 1].categoryIndex != port.categoryIndex;
        const bool hasSameLabelAsPrevious = i > 0 && listedPorts[i - 1].word == port.word;
        text += i == 0 ? QString() : startsNewCategory ? u". "_s : u", "_s;
        text +=
            (hasSameLabelAsPrevious ? QString() : port.word + u' ') + QString::number(port.number);
    }
    return text + u'.';
}

} // namespace das
