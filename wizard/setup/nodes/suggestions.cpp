#include "setup/nodes/suggestions.h"

#include "setup/rules/derivedvalues.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Finds the number to increment in a name. Prefers a number at the end of the text, then a number
/// before the first dot or slash, then the last number anywhere.
QRegularExpressionMatch findNumberToIncrement(const QString &text)
{
    static const QRegularExpression trailingNumberPattern(u"[0-9]{1,9}\\z"_s);
    static const QRegularExpression numberBeforeDotOrSlash(u"\\A[^./]*?([0-9]{1,9})(?=[./])"_s);
    static const QRegularExpression lastNumberPattern(u"[0-9]{1,9}(?!.*[0-9])"_s);
    for (const QRegularExpression &expression :
         {trailingNumberPattern, numberBeforeDotOrSlash, lastNumberPattern})
        if (const QRegularExpressionMatch match = expression.match(text); match.hasMatch())
            return match;
    return {};
}

QString withNumberIncremented(const QString &text, qsizetype position, qsizetype length,
                              int increment)
{
    const QString digits = text.mid(position, length);
    const int width = digits.startsWith(u'0') ? static_cast<int>(length) : 0;
    QString result = text;
    return result.replace(position, length,
                          u"%1"_s.arg(digits.toInt() + increment, width, 10, QLatin1Char('0')));
}

/// Returns `id` reduced to the characters used in database names: letters, digits and underscores.
QString toDatabaseIdentifier(QString id)
{
    static const QRegularExpression invalidCharacters(u"[^A-Za-z0-9_]"_s);
    return id.remove(invalidCharacters);
}

/// Replaces `from` with `to` wherever a word in `text` ends in `from`. For example, replacing
/// "node1" changes "dasnode1" but not "node10". Returns a null string if nothing was replaced.
QString withWordSuffixReplaced(const QString &text, const QString &from, const QString &to)
{
    // A search text with fewer characters than this must match a whole word. Otherwise, replacing
    // the node ID "a" would also change the last letter of "data".
    constexpr qsizetype kMinPartialMatchLength = 3;
    const auto isAlphanumericAt = [&text](qsizetype position) {
        return position >= 0 && position < text.size() && text[position].isLetterOrNumber();
    };
    QString result;
    qsizetype endOfLastMatch = 0;
    qsizetype position = from.isEmpty() ? -1 : text.indexOf(from);
    while (position >= 0) {
        const qsizetype end = position + from.size();
        if (!isAlphanumericAt(end) &&
            (from.size() >= kMinPartialMatchLength || !isAlphanumericAt(position - 1))) {
            result += QStringView(text).sliced(endOfLastMatch, position - endOfLastMatch);
            result += to;
            endOfLastMatch = end;
        }
        position = text.indexOf(from, end);
    }
    return endOfLastMatch == 0 ? QString() : result + text.sliced(endOfLastMatch);
}

/// Returns `name`, incremented as often as needed to differ from all `usedNames`, ignoring case.
QString firstUnusedName(const QString &name, const QStringList &usedNames)
{
    QString candidateName = name;
    for (int increment = 1; usedNames.contains(candidateName, Qt::CaseInsensitive); ++increment)
        candidateName = incrementedName(name, increment);
    return candidateName;
}

QStringList fieldValuesOfAllNodes(const ClusterPlan &plan, QString NodePlan::*member)
{
    QStringList values;
    for (const NodePlan &node : plan.nodes)
        values.append(node.*member);
    return values;
}

/// Returns the installation folder that all analyzer nodes share. A new analyzer should use it too,
/// because Spark expects the same path on every node (facts: spark, different folders).
///
/// Returns an empty string if the analyzers use different folders, or if a node at `address`
/// already uses that folder.
QString sharedAnalyzerFolderIfFree(const ClusterPlan &plan, const QString &address)
{
    const QList<NodePlan> analyzers = plan.nodesWith(Role::Analyzer);
    if (analyzers.isEmpty() || haveDifferentHomePaths(analyzers))
        return {};
    const QString home = analyzers.first().home;
    const bool isFolderTaken = std::ranges::any_of(plan.nodes, [&](const NodePlan &node) {
        return !address.isEmpty() && node.ip == address && node.home == home;
    });
    return isFolderTaken ? QString() : home;
}

} // namespace

QString incrementedName(const QString &text, int increment)
{
    if (increment == 0 || text.isEmpty())
        return text;
    const QRegularExpressionMatch match = findNumberToIncrement(text);
    if (!match.hasMatch()) {
        const qsizetype firstDotIndex = text.indexOf(u'.');
        return QString(text).insert(firstDotIndex < 0 ? text.size() : firstDotIndex,
                                    QString::number(increment + 1));
    }
    const int numberCaptureGroup = match.lastCapturedIndex();
    return withNumberIncremented(text, match.capturedStart(numberCaptureGroup),
                                 match.capturedLength(numberCaptureGroup), increment);
}

QString incrementedAddress(const QString &address, int increment)
{
    if (!isIpv4(address))
        return incrementedName(address, increment);
    quint32 number = 0;
    for (const QString &octetText : address.split(u'.'))
        number = number * 256 + octetText.toUInt();
    for (int i = 0; i < increment; ++i) {
        do
            ++number;
        while (number % 256 == 0 || number % 256 == 255);
    }
    return u"%1.%2.%3.%4"_s.arg(number >> 24)
        .arg(number >> 16 & 255)
        .arg(number >> 8 & 255)
        .arg(number & 255);
}

QString incrementedFolder(const QString &folder, int increment)
{
    static const QRegularExpression number(u"(?<![0-9.])[0-9]{1,9}(?=/?\\z)"_s);
    const QRegularExpressionMatch match = number.match(folder);
    return match.hasMatch() ? withNumberIncremented(folder, match.capturedStart(),
                                                    match.capturedLength(), increment)
                            : folder;
}

QString firstUnusedNodeId(const ClusterPlan &plan, const QString &id)
{
    return firstUnusedName(id, fieldValuesOfAllNodes(plan, &NodePlan::id));
}

QString withNodeIdReplaced(const QString &text, const QString &fromId, const QString &toId)
{
    const QString textWithNewId = withWordSuffixReplaced(text, fromId, toId);
    return textWithNewId.isNull() ? withWordSuffixReplaced(text, toDatabaseIdentifier(fromId),
                                                           toDatabaseIdentifier(toId))
                                  : textWithNewId;
}

NodePlan suggestedNode(const ClusterPlan &plan, const NodePlan *templateNode)
{
    NodePlan node;
    if (templateNode == nullptr) {
        node.id = firstUnusedNodeId(plan, u"node1"_s);
        if (plan.pattern == Pattern::MinimumHa)
            for (const Role role : allRoles())
                node.roles |= role;
        return node;
    }
    node.id = firstUnusedNodeId(plan, incrementedName(templateNode->id, 1));
    node.roles = templateNode->roles;
    node.heapSize = templateNode->heapSize;
    node.javaHome = templateNode->javaHome;
    deriveNamesFromTemplateNode(plan, *templateNode, node);
    return node;
}

void deriveNamesFromTemplateNode(const ClusterPlan &plan, const NodePlan &templateNode,
                                 NodePlan &node)
{
    if (node.home.isEmpty() && node.roles.testFlag(Role::Analyzer))
        node.home = sharedAnalyzerFolderIfFree(plan, node.ip);
    for (QString NodePlan::*member : {&NodePlan::hostName, &NodePlan::managementHostName,
                                      &NodePlan::database, &NodePlan::home}) {
        if ((node.*member).isEmpty())
            node.*member = withNodeIdReplaced(templateNode.*member, templateNode.id, node.id);
    }
    if (node.database.isEmpty() && !templateNode.database.isEmpty())
        node.database = firstUnusedName(incrementedName(templateNode.database, 1),
                                        fieldValuesOfAllNodes(plan, &NodePlan::database));
    if (node.home.isEmpty())
        // Continue the numbering of the installation folders: /opt/das1 becomes /opt/das2.
        node.home = incrementedFolder(templateNode.home, 1);
    node.templateNodeId =
        templateNode.wasImported() ? templateNode.id : templateNode.templateNodeId;
    // Compute the remaining empty values, such as the host name, from the new node's ID and
    // address. Do not increment the host name of `templateNode` ("web1" to "web2"), because "web2"
    // may be an unrelated host.
    fillDerivedValues(plan, node);
}

} // namespace das
