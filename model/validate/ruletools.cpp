#include "validate/ruletools.h"

#include "support/oneline.h"
#include "support/text.h"

#include <QDir>
#include <QRegularExpression>
#include <QSet>

namespace das {

namespace {

bool matches(const QRegularExpression &pattern, QStringView text)
{
    return pattern.match(text).hasMatch();
}

} // namespace

QString nodeKey(qsizetype index, QLatin1StringView key)
{
    return u"nodes/"_s + QString::number(index) + u'/' + key;
}

QString nodeLabel(const ClusterPlan &plan, qsizetype index)
{
    const QString id = plan.nodes.value(index).id.trimmed();
    return id.isEmpty() ? Text::tr("node %1").arg(index + 1) : id;
}

QString someOf(const QStringList &names)
{
    return firstNames(names, names.size() == 4 ? 4 : 3); // "and 1 more" is no shorter
}

Fix nodeFix(QString label, qsizetype index, std::function<void(NodePlan &)> apply)
{
    return {std::move(label), [index, apply = std::move(apply)](ClusterPlan &plan) {
                if (index < plan.nodes.size())
                    apply(plan.nodes[index]);
            }};
}

Fix byHand(QString label)
{
    return {std::move(label), {}};
}

Fix absolutePath(const QString &path,
                 const std::function<void(ClusterPlan &, const QString &)> &set)
{
    if (path.startsWith(u'~'))
        return byHand(Text::tr("Enter the full path"));
    const QString whole = u'/' + path;
    return {Text::tr("Use %1").arg(whole), [whole, set](ClusterPlan &plan) { set(plan, whole); }};
}

bool isIpv4(QStringView text)
{
    static const QRegularExpression pattern(
        u"\\A(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(?:\\.(?!\\z)|\\z)){4}\\z"_s);
    return matches(pattern, text);
}

bool isLoopback(QStringView host)
{
    return (isIpv4(host) && host.startsWith("127."_L1)) || host == "::1"_L1 ||
           host.compare("localhost"_L1, Qt::CaseInsensitive) == 0;
}

bool isHostName(QStringView text)
{
    static const QRegularExpression pattern(
        u"\\A[A-Za-z0-9](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9])?"
        "(?:\\.[A-Za-z0-9](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9])?)*\\z"_s);
    // No name ends in a number: that is an address, or one that was mistyped.
    static const QRegularExpression number(u"(?:\\A|\\.)[0-9]+\\z"_s);
    return text.size() <= 253 && matches(pattern, text) && (isIpv4(text) || !matches(number, text));
}

bool isAbsolutePath(QStringView path)
{
    static const QRegularExpression windows(u"\\A(?:[A-Za-z]:[\\\\/]|\\\\\\\\)"_s);
    return path.startsWith(u'/') || matches(windows, path);
}

QString hostOf(QStringView endpoint)
{
    const qsizetype colon = endpoint.lastIndexOf(u':');
    return (colon < 0 ? endpoint : endpoint.first(colon)).toString();
}

bool isEndpoint(QStringView text)
{
    const qsizetype colon = text.lastIndexOf(u':');
    return colon > 0 && isHostName(text.first(colon)) && isPort(text.sliced(colon + 1).toInt());
}

bool isDatabaseName(QStringView name)
{
    static const QRegularExpression pattern(u"\\A[A-Za-z0-9_$-]{1,64}\\z"_s);
    return matches(pattern, name);
}

bool haveDifferentHomes(const QList<NodePlan> &nodes)
{
    QSet<QString> homes;
    for (const NodePlan &node : nodes) {
        if (!node.home.isEmpty())
            homes.insert(QDir::cleanPath(node.home));
    }
    return homes.size() > 1;
}

bool hasWideRecords(const ProductProfile &profile)
{
    return !profile.id.startsWith("wso2das-"_L1);
}

QString urlOption(const QString &urlOptions, const QString &name)
{
    for (const QString &option : urlOptions.split(u'&')) {
        if (option.section(u'=', 0, 0).trimmed().compare(name, Qt::CaseInsensitive) == 0)
            return option.section(u'=', 1).trimmed();
    }
    return {};
}

QString withoutUrlOption(const QString &urlOptions, const QString &name)
{
    QStringList options = urlOptions.split(u'&');
    options.removeIf([&name](const QString &option) {
        return option.section(u'=', 0, 0).trimmed().compare(name, Qt::CaseInsensitive) == 0;
    });
    return options.join(u'&');
}

bool isUnsupportedMariaDbDriver(const QVersionNumber &version)
{
    const auto isFrom = [&version](const QVersionNumber &from, const QVersionNumber &until) {
        return version >= from && version < until;
    };
    return isFrom({1, 8}, {2, 0}) || isFrom({2, 4, 0}, {2, 4, 4}) || version.majorVersion() >= 4;
}

// It reports a database for which analytics has no settings, and from 3 on does not take
// jdbc:mysql.
QStringList missingMariaDbOptions(const QVersionNumber &version, const QString &urlOptions)
{
    if (isUnsupportedMariaDbDriver(version))
        return {};
    QStringList needed;
    if (version.isNull() || version >= QVersionNumber(3, 0))
        needed.append(u"permitMysqlScheme=true"_s);
    if (version.isNull() || version >= QVersionNumber(2, 4))
        needed.append(u"useMysqlMetadata=true"_s);
    const QStringList given = urlOptions.split(u'&');
    needed.removeIf(
        [&given](const QString &option) { return given.contains(option, Qt::CaseInsensitive); });
    return needed;
}

} // namespace das
