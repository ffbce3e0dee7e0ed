#include "nodes/suggestions.h"

#include "session/derivedvalues.h"
#include "validate/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// The number of a name that counts: at its end, else at the end of its first label, else the last.
QRegularExpressionMatch numberIn(const QString &text)
{
    static const QRegularExpression atEnd(u"[0-9]{1,9}\\z"_s);
    static const QRegularExpression inFirstLabel(u"\\A[^./]*?([0-9]{1,9})(?=[./])"_s);
    static const QRegularExpression last(u"[0-9]{1,9}(?!.*[0-9])"_s);
    for (const QRegularExpression &expression : {atEnd, inFirstLabel, last})
        if (const QRegularExpressionMatch match = expression.match(text); match.hasMatch())
            return match;
    return {};
}

QString withNumber(const QString &text, qsizetype at, qsizetype length, int steps)
{
    const QString digits = text.mid(at, length);
    const int width = digits.startsWith(u'0') ? static_cast<int>(length) : 0;
    QString counted = text;
    return counted.replace(at, length,
                           u"%1"_s.arg(digits.toInt() + steps, width, 10, QLatin1Char('0')));
}

/// Letters, digits and underscore: what of an id goes into the name of a database.
QString databasePart(QString id)
{
    static const QRegularExpression notAllowed(u"[^A-Za-z0-9_]"_s);
    return id.remove(notAllowed);
}

/// `text` with each word that ends in `from` ending in `to`; null if there is none.
QString withReplaced(const QString &text, const QString &from, const QString &to)
{
    constexpr qsizetype kShort = 3; // a shorter id could be part of any word
    const auto isPartOfWord = [&text](qsizetype at) {
        return at >= 0 && at < text.size() && text[at].isLetterOrNumber();
    };
    QString result;
    qsizetype kept = 0;
    qsizetype at = from.isEmpty() ? -1 : text.indexOf(from);
    while (at >= 0) {
        const qsizetype end = at + from.size();
        if (!isPartOfWord(end) && (from.size() >= kShort || !isPartOfWord(at - 1))) {
            result += QStringView(text).sliced(kept, at - kept);
            result += to;
            kept = end;
        }
        at = text.indexOf(from, end);
    }
    return kept == 0 ? QString() : result + text.sliced(kept);
}

QStringList valuesOf(const ClusterPlan &plan, QString NodePlan::*member)
{
    QStringList values;
    for (const NodePlan &node : plan.nodes)
        values.append(node.*member);
    return values;
}

} // namespace

QString countedUp(const QString &text, int steps)
{
    if (steps == 0 || text.isEmpty())
        return text;
    const QRegularExpressionMatch match = numberIn(text);
    if (!match.hasMatch()) {
        const qsizetype dot = text.indexOf(u'.');
        return QString(text).insert(dot < 0 ? text.size() : dot, QString::number(steps + 1));
    }
    const int group = match.lastCapturedIndex();
    return withNumber(text, match.capturedStart(group), match.capturedLength(group), steps);
}

QString addressAfter(const QString &address, int steps)
{
    if (!isIpv4(address))
        return countedUp(address, steps);
    quint32 number = 0;
    for (const QString &part : address.split(u'.'))
        number = number * 256 + part.toUInt();
    for (int i = 0; i < steps; ++i) {
        do
            ++number;
        while (number % 256 == 0 || number % 256 == 255);
    }
    return u"%1.%2.%3.%4"_s.arg(number >> 24)
        .arg(number >> 16 & 255)
        .arg(number >> 8 & 255)
        .arg(number & 255);
}

QString folderCountedUp(const QString &folder, int steps)
{
    static const QRegularExpression number(u"(?<![0-9.])[0-9]{1,9}(?=/?\\z)"_s);
    const QRegularExpressionMatch match = number.match(folder);
    return match.hasMatch()
               ? withNumber(folder, match.capturedStart(), match.capturedLength(), steps)
               : folder;
}

QString freeName(const QString &name, const QStringList &taken)
{
    QString candidate = name;
    for (int steps = 1; taken.contains(candidate, Qt::CaseInsensitive); ++steps)
        candidate = countedUp(name, steps);
    return candidate;
}

QString freeId(const ClusterPlan &plan, const QString &id)
{
    return freeName(id, valuesOf(plan, &NodePlan::id));
}

QString renamedFor(const QString &text, const QString &fromId, const QString &toId)
{
    const QString renamed = withReplaced(text, fromId, toId);
    return renamed.isNull() ? withReplaced(text, databasePart(fromId), databasePart(toId))
                            : renamed;
}

NodePlan neighbourOf(const ClusterPlan &plan, Roles roles)
{
    const auto like = std::find_if(plan.nodes.crbegin(), plan.nodes.crend(),
                                   [roles](const NodePlan &node) { return node.roles == roles; });
    if (like != plan.nodes.crend())
        return *like;
    return plan.nodes.isEmpty() ? NodePlan() : plan.nodes.last();
}

NodePlan suggestedNode(const ClusterPlan &plan, const NodePlan *neighbour)
{
    NodePlan node;
    if (neighbour == nullptr) {
        node.id = freeId(plan, u"node1"_s);
        if (plan.pattern == Pattern::MinimumHa)
            for (const Role role : allRoles())
                node.roles |= role;
        return node;
    }
    node.id = freeId(plan, countedUp(neighbour->id, 1));
    node.roles = neighbour->roles;
    node.heapSize = neighbour->heapSize;
    deriveNames(plan, *neighbour, node);
    return node;
}

void deriveNames(const ClusterPlan &plan, const NodePlan &neighbour, NodePlan &node)
{
    for (QString NodePlan::*member : {&NodePlan::hostName, &NodePlan::managementHostName,
                                      &NodePlan::database, &NodePlan::home}) {
        if ((node.*member).isEmpty())
            node.*member = renamedFor(neighbour.*member, neighbour.id, node.id);
    }
    if (node.database.isEmpty() && !neighbour.database.isEmpty())
        node.database =
            freeName(countedUp(neighbour.database, 1), valuesOf(plan, &NodePlan::database));
    if (node.home.isEmpty())
        node.home = folderCountedUp(neighbour.home, 1); // the same, if it has no number
    node.like = neighbour.snapshot.isEmpty() ? neighbour.like : neighbour.id;
    deriveEmpty(plan, node); // a host name is never made up: other machines have it
}

} // namespace das
