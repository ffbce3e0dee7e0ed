#include "setup/drawing/networkcards.h"

#include "base/support/text.h"
#include "setup/drawing/hostcards.h"
#include "setup/drawing/portsummary.h"
#include "setup/drawing/services.h"

#include <algorithm>

namespace das {

namespace {

QList<Connection> connectionsWhere(QList<Connection> connections, const auto &condition)
{
    connections.removeIf(std::not_fn(condition));
    return connections;
}

QString describePorts(const QList<Connection> &connections)
{
    QList<EffectivePort> nodePorts;
    QStringList numbers;
    for (const Connection &connection : connections) {
        if (connection.server)
            numbers.append(connection.port().isEmpty() ? u"?"_s : connection.port());
        else
            nodePorts.append(connection.nodePort);
    }
    numbers.removeDuplicates();
    std::ranges::stable_sort(nodePorts, {}, [](const EffectivePort &port) {
        return port.group.isEmpty() ? 0 : port.number;
    });
    return nodePorts.isEmpty() ? numbers.join(u", "_s)
                               : portSummary(nodePorts, {}).chopped(1).replace(u". "_s, u" · "_s);
}

NetworkPeer peerWithLinks(Card card, const QList<Connection> &connections)
{
    QList<NetworkLink> links;
    for (const Encryption encryption :
         {Encryption::Encrypted, Encryption::NotEncrypted, Encryption::NotKnown}) {
        const QList<Connection> equal =
            connectionsWhere(connections, [encryption](const Connection &each) {
                return each.encryption == encryption;
            });
        if (equal.isEmpty())
            continue;
        links.append({.ports = describePorts(equal), .encryption = encryption});
        card.remarks.append(
            Text::tr("%1: %2").arg(links.last().ports, links.last().encryptionLabel()));
    }
    return {.card = card, .links = links};
}

QList<Connection> connectionsFrom(const QList<Connection> &connections, Connection::Source source)
{
    return connectionsWhere(connections, [source](const Connection &each) {
        return each.source == source && !each.server;
    });
}

QList<NetworkPeer> clientPeers(const ClusterPlan &plan, const QList<Connection> &connections)
{
    Card users{.boxId = u"client:users"_s,
               .where = u"cluster/publicName"_s,
               .name = {.text = Text::tr("Users"), .bold = true},
               .lines = {paragraph(Text::tr("to all nodes"), ColourRole::Secondary)}};
    for (const Connection &connection : connections) {
        if (connection.server && connection.source == Connection::Source::Users)
            users.lines.append(paragraph(Text::tr("to the dashboards through %1:%2")
                                             .arg(connection.server->host, connection.port())));
    }
    QList<NetworkPeer> clients{
        peerWithLinks(users, connectionsFrom(connections, Connection::Source::Users))};
    if (const auto events = connectionsFrom(connections, Connection::Source::Publishers);
        !events.isEmpty() && !plan.nodes.isEmpty())
        clients.prepend(peerWithLinks(
            {.boxId = u"client:publishers"_s,
             .where = u"nodes/%1/portOffset"_s.arg(events.first().toNodes.first()),
             .name = {.text = Text::tr("Publishers"), .bold = true},
             .lines = {paragraph(Text::tr("to the receivers"), ColourRole::Secondary)}},
            events));
    return clients;
}

QList<Card> cardsOfPorts(const QList<Connection> &connections)
{
    QList<Card> cards;
    const auto addCard = [&cards](const QString &id, const QString &title, const QString &where,
                                  const QList<Connection> &listed) {
        if (!listed.isEmpty())
            cards.append({.boxId = id,
                          .where = where,
                          .name = {.text = title, .colour = ColourRole::Warning, .bold = true},
                          .lines = {paragraph(describePorts(listed))}});
    };
    addCard(u"ports:cluster"_s, Text::tr("Among the nodes, not encrypted"), u"nodes/0/port"_s,
            connectionsWhere(connectionsFrom(connections, Connection::Source::Nodes),
                             [](const Connection &each) { return each.fromNodes.size() > 1; }));
    addCard(u"ports:closed"_s, Text::tr("Keep closed"), u"security/safeValues"_s,
            connectionsFrom(connections, Connection::Source::Nobody));
    return cards;
}

/// Returns a line for each purpose of `databases`, with the name of its database.
QList<Paragraph> linesOfDatabases(const QList<ServedDatabase> &databases)
{
    QList<Paragraph> lines;
    const auto addLine = [&lines](const QString &key, const QString &name) {
        lines.append({.runs = {{.text = databaseTitle(key) + u' ', .colour = ColourRole::Secondary},
                               {.text = name}}});
    };
    for (const ServedDatabase &database : databases) {
        if (database.shared != nullptr)
            addLine(database.shared->key, database.name);
    }
    if (const qsizetype localCount = databases.size() - lines.size(); localCount > 0)
        addLine(kLocalRegistryJsonKey, localCount == 1
                                           ? databases.last().name
                                           : Text::tr("%n databases", nullptr, int(localCount)));
    return lines;
}

/// Returns a line for each host of `connections`, and a title before each kind of server.
QList<Paragraph> linesOfHosts(const ClusterPlan &plan, const QList<Connection> &connections)
{
    QList<Paragraph> lines;
    QString lastPurpose;
    for (const Connection &connection : connections) {
        const ExternalServer server = connection.server.value_or(ExternalServer());
        if (std::exchange(lastPurpose, server.purpose) != server.purpose &&
            server.kind != ExternalServer::Kind::ZooKeeper)
            lines.append(paragraph(server.purpose, ColourRole::Secondary));
        lines.append(paragraph(server.host.isEmpty() ? Text::tr("not known") : server.host));
        if (const QString address = hostIdentity(plan, server.host);
            HostName(address) != server.host)
            lines.last().runs.append({.text = u' ' + address, .colour = ColourRole::Secondary});
    }
    return lines;
}

QString cardIdOfServer(const ClusterPlan &plan, const ExternalServer &server)
{
    return server.kind == ExternalServer::Kind::DataNode ? QString(kHdfsCardId)
                                                         : boxIdForPlanKey(server.where, plan);
}

QList<NetworkPeer> servicePeers(const ClusterPlan &plan, const ProductProfile &profile,
                                const TopologyState &state, const QList<Connection> &connections)
{
    QList<NetworkPeer> peers;
    for (const TopologyService &service : topologyServices(plan, &profile, state)) {
        const QList<Connection> own = connectionsWhere(connections, [&](const Connection &each) {
            return each.server && cardIdOfServer(plan, *each.server) == service.boxId;
        });
        const std::optional<ExternalServer> server = own.value(0).server;
        if (!server)
            continue;
        Card card{.boxId = service.boxId,
                  .where = service.where,
                  .name = {.text = service.title, .bold = true},
                  .state = state.element(service.boxId)};
        if (server->isOfHadoop()) {
            card.lines = linesOfHosts(plan, own);
        } else {
            for (const QString &address : service.addresses)
                card.lines.append(paragraph(address));
        }
        card.lines += linesOfDatabases(server->databases);
        if (card.state.mark >= State::Warning)
            card.lines.append(paragraph(card.state.issue, stateColour(card.state.mark)));
        peers.append(peerWithLinks(card, own));
    }
    const QList<Connection> spark = connectionsWhere(connections, [](const Connection &each) {
        return each.server && each.server->kind == ExternalServer::Kind::Spark;
    });
    if (!spark.isEmpty())
        peers.append(peerWithLinks({.boxId = u"service:spark"_s,
                                    .where = u"spark/master"_s,
                                    .name = {.text = u"Spark"_s, .bold = true},
                                    .lines = linesOfHosts(plan, spark)},
                                   spark));
    return peers;
}

} // namespace

QList<Connection> testedConnections(const ProductProfile &profile, const ClusterPlan &plan,
                                    const TopologyState &state)
{
    QList<Connection> connections = connectionsOfPlan(profile, plan);
    for (Connection &connection : connections) {
        if (!connection.server || connection.encryption != Encryption::NotKnown)
            continue;
        if (const std::optional<bool> seen =
                state.element(cardIdOfServer(plan, *connection.server)).isEncrypted)
            connection.encryption = *seen ? Encryption::Encrypted : Encryption::NotEncrypted;
    }
    return connections;
}

QString NetworkLink::encryptionLabel() const
{
    return encryption == Encryption::NotKnown ? Text::tr("encryption not known")
                                              : encryptionText(encryption);
}

NetworkContent networkContent(const ClusterPlan &plan, const ProductProfile &profile,
                              const TopologyState &state, const QSet<QString> &unfoldedIds)
{
    const QList<Connection> connections = testedConnections(profile, plan, state);
    return {.clients = clientPeers(plan, connections),
            .networks = hostsByNetwork(plan, hostsOfPlan(plan, externalServers(profile, plan)),
                                       state, unfoldedIds),
            .portCards = cardsOfPorts(connections),
            .services = servicePeers(plan, profile, state, connections)};
}

} // namespace das
