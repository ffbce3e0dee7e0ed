#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

bool usesSvn(const RuleInput &input)
{
    return input.plan.deploymentSync.kind == SyncKind::Svn;
}

/// Scheme of the URL, lower case; empty if it has none.
QString schemeOf(const QString &url)
{
    static const QRegularExpression pattern(u"\\A\\s*([A-Za-z][A-Za-z0-9+.-]*)://"_s);
    return pattern.match(url).captured(1).toLower();
}

void noSync(const RuleInput &input, Issues &issues)
{
    if (!usesSvn(input) && input.plan.nodes.size() > 1)
        issues.add(u"deploymentSync/kind"_s, Text::tr("The nodes are not synchronized"),
                   Text::tr("Artifacts that you deploy on one node are missing on the others."),
                   byHand(Text::tr("Deploy every artifact on every node, or use Subversion")));
}

void urlMissing(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.url.isEmpty())
        issues.add(u"deploymentSync/url"_s, Text::tr("The repository URL is missing"), {},
                   byHand(Text::tr("Enter the URL of a Subversion repository")));
}

void urlNoScheme(const RuleInput &input, Issues &issues)
{
    const QString url = input.plan.deploymentSync.url.trimmed();
    if (!usesSvn(input) || url.isEmpty() || !schemeOf(url).isEmpty())
        return;
    issues.add(u"deploymentSync/url"_s, Text::tr("The repository URL has no scheme"),
               Text::tr("It must start with http://, https:// or svn://."),
               {Text::tr("Add http://"),
                [url](ClusterPlan &plan) { plan.deploymentSync.url = u"http://"_s + url; }});
}

/// The kernel has no svn+ssh (facts: subversion, repository).
void urlSsh(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && schemeOf(input.plan.deploymentSync.url) == "svn+ssh"_L1)
        issues.add(u"deploymentSync/url"_s, Text::tr("svn+ssh is not supported"),
                   Text::tr("The servers support http, https and svn."),
                   byHand(Text::tr("Enter an https URL of the repository")));
}

void urlScheme(const RuleInput &input, Issues &issues)
{
    static const QStringList known{u"http"_s, u"https"_s, u"svn"_s, u"file"_s, u"svn+ssh"_s};
    const QString scheme = schemeOf(input.plan.deploymentSync.url);
    if (!usesSvn(input) || scheme.isEmpty() || known.contains(scheme))
        return;
    issues.add(u"deploymentSync/url"_s, Text::tr("Subversion does not support %1://").arg(scheme),
               Text::tr("The servers support http, https and svn."),
               byHand(Text::tr("Enter the URL of a Subversion repository")));
}

/// The URL of the stock carbon.xml, or one with gaps to fill in, as guides print them.
void urlPlaceholder(const RuleInput &input, Issues &issues)
{
    static const QRegularExpression gap(u"[\\[\\]<>{}]|\\bx{2,}\\b|svnrepo\\.example\\.com"_s,
                                        QRegularExpression::CaseInsensitiveOption);
    if (usesSvn(input) && gap.match(input.plan.deploymentSync.url).hasMatch())
        issues.add(u"deploymentSync/url"_s, Text::tr("The repository URL is a placeholder"),
                   Text::tr("It is an example from a guide or from the product pack."),
                   byHand(Text::tr("Enter the URL of your repository")));
}

/// The user information of a URL, "//user:password@".
const QRegularExpression &userInformation()
{
    static const QRegularExpression pattern(u"(?<=://)[^/@]*@"_s);
    return pattern;
}

void urlCredentials(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.url.contains(userInformation()))
        issues.add(
            u"deploymentSync/url"_s, Text::tr("The repository URL contains a user"),
            Text::tr("It would be visible in logs. User and password have their own fields."),
            {Text::tr("Remove it"),
             [](ClusterPlan &plan) { plan.deploymentSync.url.remove(userInformation()); }});
}

void userMissing(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.user.isEmpty())
        issues.add(u"deploymentSync/user"_s, Text::tr("The repository user is missing"),
                   Text::tr("The node that commits needs a user with write access."),
                   byHand(Text::tr("Enter the repository user")));
}

/// "Let receiver1 commit": the first receiver, or else the first node.
Fix letReceiverCommit(const ClusterPlan &plan)
{
    const QList<NodePlan> receivers = plan.nodesWith(Role::Receiver);
    const QString id = receivers.isEmpty() ? plan.nodes.value(0).id : receivers.first().id;
    if (id.isEmpty())
        return byHand(Text::tr("Choose the node that commits"));
    return {Text::tr("Commit on %1").arg(id),
            [id](ClusterPlan &changed) { changed.deploymentSync.autoCommitNode = id; }};
}

void committerMissing(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.autoCommitNode.isEmpty())
        issues.add(u"deploymentSync/autoCommitNode"_s, Text::tr("No node commits"),
                   Text::tr("Exactly one node must commit. It is usually a receiver."),
                   letReceiverCommit(input.plan));
}

void committerUnknown(const RuleInput &input, Issues &issues)
{
    const QString id = input.plan.deploymentSync.autoCommitNode;
    if (usesSvn(input) && !id.isEmpty() && input.plan.node(id) == nullptr)
        issues.add(u"deploymentSync/autoCommitNode"_s,
                   Text::tr("The node %1 does not exist").arg(id),
                   Text::tr("No node would commit."), letReceiverCommit(input.plan));
}

void committerNoReceiver(const RuleInput &input, Issues &issues)
{
    const QString &id = input.plan.deploymentSync.autoCommitNode;
    // Of two nodes with one id, which is a mistake of its own, either may be the receiver.
    const QList<NodePlan> receivers = input.plan.nodesWith(Role::Receiver);
    const bool isReceiver =
        std::ranges::any_of(receivers, [&id](const NodePlan &node) { return node.id == id; });
    if (!usesSvn(input) || id.isEmpty() || input.plan.node(id) == nullptr || isReceiver ||
        receivers.isEmpty())
        return;
    issues.add(
        u"deploymentSync/autoCommitNode"_s, Text::tr("%1 commits and is not a receiver").arg(id),
        Text::tr("Receivers start first, so use one of them."), letReceiverCommit(input.plan));
}

/// Without a client nothing is synchronized, and the log says it indirectly (facts: subversion,
/// client libraries).
void jarsMissing(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.clientJars.isEmpty() && !input.knowsJars())
        issues.add(u"deploymentSync/clientJars"_s, Text::tr("The SVN client libraries are missing"),
                   Text::tr("Without them, nothing is synchronized."), svnClientFix(input));
}

void jarsIncomplete(const RuleInput &input, Issues &issues)
{
    const QStringList &jars = input.plan.deploymentSync.clientJars;
    if (!usesSvn(input) || jars.isEmpty() || input.knowsJars())
        return;
    if (const QStringList missing = namesOf(missingSvnJars(jars)); !missing.isEmpty())
        issues.add(u"deploymentSync/clientJars"_s, Text::tr("The SVN client libraries are missing"),
                   missing.join(u", "_s), svnClientFix(input));
}

constexpr Rule kSyncRules[] = {
    {"sync.none", Severity::Hint, noSync, "subversion, synchronizer"},
    {"sync.url.missing", Severity::Error, urlMissing, "subversion, repository"},
    {"sync.url.no-scheme", Severity::Error, urlNoScheme, "subversion, repository"},
    {"sync.url.svn-ssh", Severity::Error, urlSsh, "subversion, repository"},
    {"sync.url.scheme", Severity::Error, urlScheme, "subversion, repository"},
    {"sync.url.placeholder", Severity::Error, urlPlaceholder, "subversion, repository"},
    {"sync.url.credentials", Severity::Error, urlCredentials, "subversion, repository"},
    {"sync.user.missing", Severity::Warning, userMissing, "subversion, repository"},
    {"sync.commit-node.missing", Severity::Error, committerMissing, "subversion, synchronizer"},
    {"sync.commit-node.unknown", Severity::Error, committerUnknown, "subversion, synchronizer"},
    {"sync.commit-node.not-a-receiver", Severity::Warning, committerNoReceiver,
     "subversion, synchronizer"},
    {"sync.client-jars.missing", Severity::Hint, jarsMissing, "subversion, client libraries"},
    {"sync.client-jars.incomplete", Severity::Warning, jarsIncomplete,
     "subversion, client libraries"},
};

} // namespace

std::span<const Rule> syncRules()
{
    return kSyncRules;
}

} // namespace das
