#include "rollout/rolloutprogress.h"

#include "export/ansiblevars.h"
#include "profile/startline.h"
#include "rollout/rolloutschedule.h"
#include "support/oneline.h"
#include "support/text.h"
#include "verify/nodelog.h"
#include "verify/verdictchecks.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// By das_milestone of a task.
std::optional<RolloutStep> stepOfMilestone(const QString &milestone)
{
    static const QHash<QString, RolloutStep> steps{
        {u"reached"_s, RolloutStep::Reached}, {u"configured"_s, RolloutStep::Configured},
        {u"started"_s, RolloutStep::Started}, {u"joined"_s, RolloutStep::Joined},
        {u"back"_s, RolloutStep::PutBack},    {u"left"_s, RolloutStep::Left}};
    return steps.contains(milestone) ? std::optional(steps[milestone]) : std::nullopt;
}

/// Words of another program, and ours for them.
struct Wording {
    QLatin1StringView sign;
    const char *text;
};

/// What ssh and sudo say, and what helps.
constexpr std::array kSignInErrors{
    Wording{"REMOTE HOST IDENTIFICATION HAS CHANGED"_L1,
            QT_TRANSLATE_NOOP("das", "Its host key has changed: find out why. If the new key "
                                     "is correct, run ssh-keygen -R with its address")},
    Wording{"Host key verification failed"_L1,
            QT_TRANSLATE_NOOP("das", "Its host key is unknown: sign in there once with ssh")},
    Wording{"Permission denied"_L1,
            QT_TRANSLATE_NOOP(
                "das", "Sign in as a user who has your key there, and load the key with ssh-add")},
    // Ansible's own words where ssh ends before it is connected.
    Wording{"Broken pipe"_L1,
            QT_TRANSLATE_NOOP("das",
                              "SSH could not connect: run ssh with its address to see the reason")},
    Wording{"sudo password"_L1, QT_TRANSLATE_NOOP("das", "Enter the password for sudo")},
};

/// What `do` of library/das_setup.py means.
constexpr std::array kStepTexts{
    Wording{"survey"_L1, QT_TRANSLATE_NOOP("das", "is being checked")},
    Wording{"snapshot"_L1, QT_TRANSLATE_NOOP("das", "is being checked")},
    Wording{"look"_L1, QT_TRANSLATE_NOOP("das", "is being checked")},
    Wording{"place"_L1, QT_TRANSLATE_NOOP("das", "its files change")},
    Wording{"start"_L1, QT_TRANSLATE_NOOP("das", "starts")},
    Wording{"stop"_L1, QT_TRANSLATE_NOOP("das", "stops")},
    Wording{"change"_L1, QT_TRANSLATE_NOOP("das", "restarts with changed files")},
    Wording{"unchange"_L1, QT_TRANSLATE_NOOP("das", "its previous files are restored")},
    Wording{"restore"_L1, QT_TRANSLATE_NOOP("das", "its previous files are restored")},
    Wording{"leave"_L1, QT_TRANSLATE_NOOP("das", "stops, and its previous files are restored")},
    Wording{"part"_L1, QT_TRANSLATE_NOOP("das", "stops, and its previous files are restored")},
};

QString textOfStep(const QString &step)
{
    const auto *known = std::ranges::find(kStepTexts, step, &Wording::sign);
    return known == kStepTexts.end() ? QString() : Text::tr(known->text);
}

void explainByLog(NodeProgress &node)
{
    NodeLog log;
    log.beginFile({});
    log.feed((node.log.join(u'\n') + u'\n').toUtf8());
    const LogFacts facts = log.facts();
    const auto isError = [](const LoggedError &error) {
        return error.known->severity == Severity::Error;
    };
    const auto found = std::ranges::find_if(facts.errors, isError);
    if (found != facts.errors.end()) {
        node.said = found->known->translatedMeaning();
        node.remedy = found->known->translatedFix();
    } else if (!facts.waitingTasks.isEmpty()) { // it got past the errors before that
        const Issue held = waitsForTaskServers(facts);
        node.said = held.message;
        node.remedy = held.fix.label;
    } else if (facts.others.count > 0) {
        node.said = facts.others.text();
    }
}

void explainFailure(NodeProgress &node)
{
    const auto *known = std::ranges::find_if(
        kSignInErrors, [&node](const Wording &error) { return node.said.contains(error.sign); });
    if (known != kSignInErrors.end() && node.step == RolloutStep::Waiting)
        node.remedy = Text::tr(known->text);
    if (const QString ssh = u"Failed to connect to the host via ssh: "_s; node.said.startsWith(ssh))
        node.said = node.said.mid(ssh.size()).trimmed().section(u'\n', -1);
    // Which host it is, the node says; why not, has to be seen first.
    static const QRegularExpression host(u"^(ssh: (connect to host \\S+ )?|\\S+@\\S+: )"_s);
    node.said.remove(host);
    if (node.said.startsWith(node.node + u": "_s))
        node.said.remove(0, node.node.size() + 2);
    node.said = oneLine(node.said).simplified();
    explainByLog(node);
}

} // namespace

RolloutProgress::RolloutProgress(const ClusterPlan &plan)
{
    int group = 0;
    for (const QList<NodePlan> &together : startOrder(plan)) {
        ++group;
        for (const NodePlan &node : together)
            m_nodes.append({.node = node.id, .group = group});
    }
    const QStringList hosts = ansibleHosts(plan);
    for (qsizetype i = 0; i < hosts.size(); ++i) {
        m_hosts.insert(hosts[i], plan.nodes[i].id);
        if (placeOf(plan.nodes[i].id) < 0)
            m_nodes.append({.node = plan.nodes[i].id, .group = group + 1});
    }
}

void RolloutProgress::read(const QByteArray &line)
{
    const QJsonObject event = QJsonDocument::fromJson(line).object();
    const QString kind = event[u"event"_s].toString();
    if (kind == "play"_L1)
        return end();
    const qsizetype place = placeOf(m_hosts.value(event[u"host"_s].toString()));
    if (place < 0)
        return;
    NodeProgress &node = m_nodes[place];
    if (kind == "busy"_L1) {
        node.isUnderWay = true;
        node.doing = textOfStep(event[u"doing"_s].toString());
        return;
    }
    if (kind == "found"_L1) {
        m_found.removeIf([&node](const NodeSurvey &earlier) { return earlier.id == node.node; });
        m_found.append(nodeSurvey(node.node, event[u"found"_s].toObject()));
        node.step = qMax(node.step, RolloutStep::Reached);
        return;
    }
    if (node.hasFailed) { // what follows makes it what it was
        if (event[u"milestone"_s] == u"joined"_s) {
            node.isWritten = false;
            const QString back = Text::tr("It is running again with its previous files");
            node.remedy = node.remedy.isEmpty() ? back : node.remedy + u". "_s + back;
        }
        return;
    }
    if (kind == "away"_L1) {
        node.said = Text::tr("cannot be reached; its server would join again later: stop it there");
        return;
    }
    if (kind == "milestone"_L1) {
        const QString milestone = event[u"milestone"_s].toString();
        if (milestone == "written"_L1 || milestone == "configured"_L1)
            node.isWritten |= event[u"changed"_s].toBool();
        const std::optional<RolloutStep> step = stepOfMilestone(milestone);
        if (!step || *step < node.step)
            return; // another playbook passes it again
        node.step = m_goesBack && *step == RolloutStep::Joined ? RolloutStep::PutBack : *step;
        node.said = event[u"said"_s].toString();
        static const QRegularExpression seconds(u"started in (\\d+) sec"_s);
        if (const QRegularExpressionMatch match = seconds.match(node.said); match.hasMatch())
            node.said = Text::tr("started in %1 s").arg(match.captured(1));
        else if (node.step != RolloutStep::Reached && node.step < RolloutStep::PutBack)
            node.said.clear();
        node.log = event[u"log"_s].toVariant().toStringList();
        return;
    }
    node.said = event[u"said"_s].toString();
    node.hasFailed = kind == "failed"_L1;
    node.log = event[u"log"_s].toVariant().toStringList();
    explainFailure(node);
}

void RolloutProgress::arrange(const QList<NodeAction> &actions)
{
    QList<NodeProgress> nodes;
    for (const NodeAction &action : actions) {
        const qsizetype place = placeOf(action.node);
        nodes.append(place < 0 ? NodeProgress{.node = action.node} : m_nodes.takeAt(place));
        nodes.last().group = action.turn;
        nodes.last().due = action.text;
    }
    m_nodes = nodes + m_nodes;
}

void RolloutProgress::confirm()
{
    for (NodeProgress &node : m_nodes) {
        node.step = RolloutStep::Joined;
        node.said = node.due;
    }
}

void RolloutProgress::showNewKey(const QString &node, const QString &fingerprint)
{
    m_nodes[placeOf(node)].newKey = fingerprint;
}

void RolloutProgress::follow(const QString &host, const QString &node)
{
    m_hosts.insert(host, node);
}

void RolloutProgress::refuse(const QString &node, const QString &why)
{
    NodeProgress &refused = m_nodes[placeOf(node)];
    refused.hasFailed = true;
    refused.said = why;
}

qsizetype RolloutProgress::placeOf(const QString &node) const
{
    const auto found = std::ranges::find(m_nodes, node, &NodeProgress::node);
    return found == m_nodes.end() ? -1 : found - m_nodes.begin();
}

void RolloutProgress::showPreparation(const QString &said, bool isUnderWay)
{
    m_nodes.first().said = said;
    m_nodes.first().isUnderWay = isUnderWay;
}

void RolloutProgress::failPreparation(const QString &why)
{
    showPreparation(why, false);
    m_nodes.first().hasFailed = true;
}

void RolloutProgress::end()
{
    for (NodeProgress &node : m_nodes) {
        node.isUnderWay = false;
        node.doing.clear();
    }
}

} // namespace das
