#include "operate/status/nodekeystore.h"

#include "base/document/planedit.h"
#include "base/support/text.h"

#include <QXmlStreamReader>

#include <algorithm>

namespace das {

namespace {

/// Returns the node that has the newest certificate for the cluster's own key.
Result<QString> findNodeWithKey(QList<NodeState> nodes)
{
    const auto failedNode =
        std::ranges::find_if(nodes, [](const NodeState &node) { return node.failure.has_value(); });
    const Error noKeyError =
        failedNode == nodes.end()
            ? Error{Text::tr("No node has a key of its own in the JKS format. Copy a keystore of "
                             "another format by hand. To create a key, run `das-setup keys` "
                             "without --from-nodes")}
            : Error{failedNode->failure.value_or(NodeFailure()).text(), failedNode->node};
    const auto certificateOf = [](const NodeState &node) {
        return node.certificate.value_or(
            ServerCertificate{.expiryTime = {}, .isWso2Default = true});
    };
    nodes.removeIf([&](const NodeState &node) { return certificateOf(node).isWso2Default; });
    if (nodes.isEmpty())
        return std::unexpected(noKeyError);
    for (const NodeState &node : std::as_const(nodes)) {
        if (certificateOf(node).publicKey != certificateOf(nodes.first()).publicKey)
            return fail(Text::tr("%1 and %2 have different keys, so it is unknown which one the "
                                 "cluster should have. Copy the right keystore by hand")
                            .arg(nodes.first().node, node.node));
    }
    return std::ranges::max(nodes, {},
                            [&](const NodeState &node) { return certificateOf(node).expiryTime; })
        .node;
}

/// Returns the password in cluster-password.properties, whose contents are given in hexadecimal.
QString clusterPasswordIn(const QString &hex)
{
    constexpr DocumentKind kKind = DocumentKind::Properties;
    return decodeDocument(kKind, QByteArray::fromHex(hex.toLatin1()), {})
        .and_then([](const SourceText &source) {
            EditOp op;
            op.location = kClusterPasswordName;
            return currentValue(kKind, source, op);
        })
        .value_or(QString());
}

QString unescapedXmlText(const QString &text)
{
    QXmlStreamReader reader(u"<text>"_s + text + u"</text>"_s);
    reader.readNextStartElement();
    return reader.readElementText().trimmed();
}

} // namespace

Result<NodeKeystore> readKeystoreFromNodes(const DeploymentInput &input, const NodeAccess &access)
{
    QStringList ids;
    for (const NodePlan &node : input.plan.nodes)
        ids.append(node.id);
    HostClient nodeClient(input, access);
    ClusterState state{{nodeClient.observe(ids)}};
    const NodeAgreement agreement = findAgreement(input.plan, state);
    if (!agreement.rivalClusters.isEmpty())
        return fail(agreement.rivalsText() + u". "_s + NodeAgreement::rivalsRemedy());
    // Several nodes never follow the word of a single one.
    const bool isReferenceTrusted =
        agreement.referenceNodes.size() > 1 || agreement.missedDeployments.size() == 1;
    state.nodes.removeIf([&](const NodeState &node) {
        return agreement.foreignNodes.contains(node.node) ||
               (isReferenceTrusted && agreement.missedDeployments.contains(node.node));
    });
    return checkPlanIsConfirmed(input.plan, state)
        .and_then([&state] { return findNodeWithKey(state.nodes); })
        .and_then([&nodeClient](const QString &node) -> Result<NodeKeystore> {
            const NodeOutput result = nodeClient.run({{node, {u"keystore"_s}}}).first();
            if (result.failure)
                return fail(result.failure->text(), node);
            const QList<KeyValueLine> lines = parseKeyValueOutput(result.output);
            NodeKeystore keystore{
                node, QByteArray::fromHex(valuesForKey(lines, "keystore"_L1).value(0).toLatin1()),
                unescapedXmlText(valuesForKey(lines, "password"_L1).value(0)),
                clusterPasswordIn(valuesForKey(lines, "cluster_password"_L1).value(0))};
            if (!isJksPasswordCorrect(keystore.bytes, keystore.password))
                keystore.password.clear();
            return keystore;
        });
}

} // namespace das
