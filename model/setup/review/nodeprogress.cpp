#include "setup/review/nodeprogress.h"

#include "base/profile/startline.h"
#include "base/support/text.h"
#include "operate/logs/nodelog.h"
#include "operate/rollout/schedule.h"
#include "operate/status/verdictchecks.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns `text` with the messages of the script in it translated.
QString translatedHostCheckText(const QString &text)
{
    return parseKeyValueOutput("warning=" + text.toUtf8()).first().value;
}

/// Parses one message. resources/node/operate/README.md describes its format, under "Translated
/// messages".
HostCheckMessage parseHostCheckMessage(bool isError, const QString &text)
{
    constexpr QChar kStart(2);
    constexpr QChar kEnd(3);
    HostCheckMessage message{isError, translatedHostCheckText(text)};
    QStringList fields;
    qsizetype firstEnd = -1;
    for (qsizetype i = 0, depth = 0; i < text.size(); ++i) {
        if (text[i] == kStart && depth++ == 0) {
            message.problem = translatedHostCheckText(text.first(firstEnd + 1));
            fields = QStringList(QString());
        } else if (text[i] == kEnd && depth > 0 && --depth == 0) {
            firstEnd = firstEnd < 0 ? i : firstEnd;
        } else if (text[i] == u'\t' && depth == 1) {
            fields.append(QString());
        } else if (depth > 0) {
            fields.last().append(text[i]);
        }
    }
    static const QRegularExpression idPattern(uR"( \[([a-z-]+)\]\z)"_s);
    message.id = idPattern.match(text).captured(1);
    for (const QString &value : fields.mid(1))
        message.values.append(translatedHostCheckText(value));
    return message;
}

} // namespace

QList<HostCheckMessage> parseHostCheckMessages(const QByteArray &output)
{
    QList<HostCheckMessage> messages;
    for (const QString &line : QString::fromUtf8(output).remove(u'\r').split(u'\n')) {
        const QString key = line.section(u'=', 0, 0);
        if (key == "failed"_L1 || key == "warning"_L1)
            messages.append(parseHostCheckMessage(key == "failed"_L1, line.section(u'=', 1)));
    }
    return messages;
}

void NodeProgress::fail(const NodeFailure &failure)
{
    hasFailed = true;
    message = failure.cause;
    remedy = failure.remedy;
    dependsOnSshUser = failure.dependsOnSshUser;
    NodeLog log;
    log.beginFile({});
    log.feed((details.join(u'\n') + u'\n').toUtf8());
    const LogFacts facts = log.facts();
    const auto knownError = std::ranges::find_if(facts.errors, [](const LoggedError &error) {
        return error.known->severity == Severity::Error &&
               (error.kind() == ErrorKind::Fault || error.kind() == ErrorKind::Permanent);
    });
    const auto addCause = [this](const QString &cause) {
        message += u". "_s + Text::tr("According to the log: %1").arg(cause);
    };
    if (knownError != facts.errors.end()) {
        addCause(knownError->known->translatedExplanation());
        remedy = knownError->known->translatedFix();
    } else if (!facts.awaitedTaskTypes.isEmpty()) {
        // Earlier errors in the log did not stop the server, so they are not the cause.
        const Issue waiting = tooFewTaskExecutorsIssue(facts);
        addCause(waiting.message);
        remedy = waiting.fix.label;
    } else if (!facts.unknownErrors.isEmpty() && !facts.waitingForLeaderLogLine.isKnown()) {
        message += u". "_s + Text::tr("The last error in its log, which may be unrelated: %1")
                                 .arg(facts.unknownErrors.last().text());
    }
}

QList<NodeProgress> initialProgress(const ClusterPlan &plan)
{
    QList<NodeProgress> nodes;
    int group = 0;
    for (const QList<NodePlan> &startGroup : startOrder(plan)) {
        ++group;
        for (const NodePlan &node : startGroup)
            nodes.append({.node = node.id, .group = group});
    }
    for (const NodePlan &node : plan.nodes) {
        if (!node.roles)
            nodes.append({.node = node.id, .group = group + 1});
    }
    return nodes;
}

void applyPlannedActions(QList<NodeProgress> &nodes,
                         const QList<PlannedActionMessage> &plannedActionMessages)
{
    QList<NodeProgress> nodesInDeploymentOrder;
    for (const auto &[name, turn, text] : plannedActionMessages) {
        const qsizetype index = std::ranges::find(nodes, name, &NodeProgress::node) - nodes.begin();
        nodesInDeploymentOrder.append(index < nodes.size() ? nodes.takeAt(index)
                                                           : NodeProgress{.node = name});
        nodesInDeploymentOrder.last().group = turn;
        nodesInDeploymentOrder.last().plannedAction = text;
    }
    nodes = nodesInDeploymentOrder + nodes;
}

} // namespace das
