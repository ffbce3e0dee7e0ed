#include "rollout/nodesurvey.h"

#include "support/literals.h"

#include <QDateTime>
#include <QJsonArray>

#include <algorithm>

namespace das {

namespace {

/// What a home says goes to other hosts: never as a template, which Ansible would carry out here.
QString plainText(const QJsonValue &value)
{
    const QString text = value.toString();
    return text.contains(u'{') ? QString() : text;
}

QList<KnownNode> knownNodes(const QJsonArray &nodes, const QString &domain)
{
    QList<KnownNode> known;
    for (const QJsonValue value : nodes) {
        const KnownNode node{plainText(value[u"id"_s]), plainText(value[u"address"_s]),
                             plainText(value[u"home"_s]), domain};
        if (!node.id.isEmpty() && !node.address.isEmpty() && !node.home.isEmpty())
            known.append(node);
    }
    return known;
}

/// The name of the last one that changed a home.
QString lastRollout(const QList<NodeSurvey> &found)
{
    QString last;
    for (const NodeSurvey &node : found) {
        if (node.wasWritten)
            last = std::max(last, node.rollout);
    }
    return last;
}

} // namespace

NodeSurvey nodeSurvey(const QString &id, const QJsonObject &found)
{
    const QJsonObject memory = found[u"memory"_s].toObject();
    const QJsonObject own = memory[u"own"_s].toObject();
    const QString domain = plainText(own[u"domain"_s]);
    NodeSurvey node{.id = id,
                    .isRunning = found[u"runs"_s].toBool(),
                    .isReady = found[u"ready"_s].toBool(),
                    .isEdited = found[u"edited"_s].toBool(),
                    .objection = found[u"objection"_s].toString(),
                    .isPrepared = found[u"prepared"_s].toBool(true),
                    .known = knownNodes(memory[u"nodes"_s].toArray(), domain),
                    .left = knownNodes(memory[u"left"_s].toArray(), domain),
                    .indexId = found[u"id"_s].toString(),
                    .start = memory[u"start"_s].toString(),
                    .wrote = {{}, own[u"address"_s].toString(), own[u"home"_s].toString(), domain},
                    .wasWritten = !found[u"writes"_s].toArray().isEmpty(),
                    .ran = found[u"ran"_s].toBool(),
                    .earlierStart = found[u"started_as"_s].toString(),
                    .rollout = plainText(memory[u"rollout"_s]),
                    .isOpen = memory[u"open"_s].toBool(),
                    .by = {plainText(memory[u"by"_s][u"who"_s]),
                           plainText(memory[u"by"_s][u"folder"_s]),
                           plainText(memory[u"by"_s][u"since"_s])}};
    const QJsonArray files = found[u"files"_s].toArray();
    for (const QJsonValue file : files)
        node.files.append({file[u"path"_s].toString(), file[u"names"_s].toVariant().toStringList(),
                           file[u"restarts"_s].toBool(), file[u"parts"_s].toBool()});
    const QJsonObject ids = memory[u"ids"_s].toObject();
    for (auto entry = ids.begin(); entry != ids.end(); ++entry) {
        if (const QString owner = plainText(entry.value()); !owner.isEmpty())
            node.indexIds.insert(entry.key(), owner);
    }
    return node;
}

QList<NodeSurvey> changedLast(const QList<NodeSurvey> &found)
{
    const bool isOpen = std::ranges::any_of(found, &NodeSurvey::isOpen);
    QList<NodeSurvey> changed = found;
    changed.removeIf([last = lastRollout(found), isOpen](const NodeSurvey &node) {
        return node.rollout != last || node.isOpen != isOpen;
    });
    return changed;
}

QString nameOfRollout(const QList<NodeSurvey> &found)
{
    const auto open = std::ranges::find_if(found, &NodeSurvey::isOpen);
    if (open != found.end() && !open->rollout.isEmpty())
        return open->rollout;
    const QString now = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmsszzz'Z'"_s);
    const QString last = lastRollout(found);
    return now > last ? now : last + u'+';
}

} // namespace das
