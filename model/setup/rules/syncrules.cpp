#include "base/profile/startline.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

bool usesSvn(const RuleInput &input)
{
    return input.plan.deploymentSync.kind == DeploymentSyncKind::Svn;
}

/// Returns the scheme of `url` in lower case, or an empty string if it has none.
QString lowerCaseUrlScheme(const QString &url)
{
    static const QRegularExpression pattern(u"\\A\\s*([A-Za-z][A-Za-z0-9+.-]*)://"_s);
    return pattern.match(url).captured(1).toLower();
}

void checkSynchronizationDisabled(const RuleInput &input, Issues &issues)
{
    if (!usesSvn(input) && input.plan.nodes.size() > 1)
        issues.add(u"deploymentSync/kind"_s, Text::tr("The nodes are not synchronized"),
                   Text::tr("Artifacts that you deploy on one node are missing on the others."),
                   manualFix(Text::tr("Deploy every artifact on every node, or use Subversion")));
}

void checkMissingSvnUrl(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.url.isEmpty())
        issues.add(u"deploymentSync/url"_s, Text::tr("The repository URL is missing"), {},
                   manualFix(Text::tr("Enter the URL of a Subversion repository")));
}

void checkMissingSvnUrlScheme(const RuleInput &input, Issues &issues)
{
    const QString url = input.plan.deploymentSync.url.trimmed();
    if (!usesSvn(input) || url.isEmpty() || !lowerCaseUrlScheme(url).isEmpty())
        return;
    issues.add(u"deploymentSync/url"_s, Text::tr("The repository URL has no scheme"),
               Text::tr("It must start with http://, https:// or svn://."),
               {Text::tr("Add https://"),
                [url](ClusterPlan &plan) { plan.deploymentSync.url = u"https://"_s + url; }});
}

/// Reports an svn+ssh URL, because WSO2's deployment synchronizer does not support that scheme
/// (facts: subversion, repository).
void checkUnsupportedSvnSsh(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && lowerCaseUrlScheme(input.plan.deploymentSync.url) == "svn+ssh"_L1)
        issues.add(u"deploymentSync/url"_s, Text::tr("svn+ssh is not supported"),
                   Text::tr("The servers support http, https and svn."),
                   manualFix(Text::tr("Enter an https URL of the repository")));
}

void checkUnsupportedSvnUrlScheme(const RuleInput &input, Issues &issues)
{
    static const QStringList recognizedSvnSchemes{u"http"_s, u"https"_s, u"svn"_s, u"file"_s,
                                                  u"svn+ssh"_s};
    const QString scheme = lowerCaseUrlScheme(input.plan.deploymentSync.url);
    if (!usesSvn(input) || scheme.isEmpty() || recognizedSvnSchemes.contains(scheme))
        return;
    issues.add(u"deploymentSync/url"_s, Text::tr("Subversion does not support %1://").arg(scheme),
               Text::tr("The servers support http, https and svn."),
               manualFix(Text::tr("Enter the URL of a Subversion repository")));
}

/// Reports a Subversion URL that is still an example, copied from WSO2's carbon.xml or from a
/// guide.
void checkPlaceholderSvnUrl(const RuleInput &input, Issues &issues)
{
    static const QRegularExpression placeholderPattern(
        u"[\\[\\]<>{}]|\\bx{2,}\\b|svnrepo\\.example\\.com"_s,
        QRegularExpression::CaseInsensitiveOption);
    if (usesSvn(input) && placeholderPattern.match(input.plan.deploymentSync.url).hasMatch())
        issues.add(u"deploymentSync/url"_s, Text::tr("The repository URL is a placeholder"),
                   Text::tr("It is an example from a guide or from the product pack."),
                   manualFix(Text::tr("Enter the URL of your repository")));
}

/// Also reports a URL that is not in use, because its password would stay in the plan file.
void checkCredentialsInSvnUrl(const RuleInput &input, Issues &issues)
{
    const QString &url = input.plan.deploymentSync.url;
    const UrlWithCredentials separated = separateCredentials(url);
    const bool hasPassword = withoutHostPassword(url) != url;
    if (!hasPassword && (separated.user.isEmpty() || !usesSvn(input)))
        return;
    const auto moveUser = [](ClusterPlan &plan) {
        const UrlWithCredentials parts =
            separateCredentials(withoutHostPassword(plan.deploymentSync.url));
        plan.deploymentSync.url = parts.url;
        if (!parts.user.isEmpty())
            plan.deploymentSync.user = parts.user;
    };
    issues.add(
        u"deploymentSync/url"_s,
        hasPassword ? Text::tr("The URL contains a password")
                    : Text::tr("The repository URL contains a user"),
        Text::tr("It would be visible in logs. User and password have their own fields."),
        {hasPassword ? Text::tr("Remove it") : Text::tr("Move it to the field User"), moveUser});
}

void checkMissingSvnUser(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.user.isEmpty())
        issues.add(u"deploymentSync/user"_s, Text::tr("The repository user is missing"),
                   Text::tr("The committing node needs a user with write access."),
                   manualFix(Text::tr("Enter a user who may commit to the repository")));
}

/// Returns a correction that selects the first receiver as the node that commits to Subversion. If
/// there is no receiver, it selects the first node.
Fix makeSvnCommitterFix(const ClusterPlan &plan)
{
    const QList<NodePlan> receivers = plan.nodesWith(Role::Receiver);
    const QString id = receivers.isEmpty() ? plan.nodes.value(0).id : receivers.first().id;
    if (id.isEmpty())
        return manualFix(Text::tr("Choose the committing node"));
    return {Text::tr("Make %1 the committing node").arg(id),
            [id](ClusterPlan &changed) { changed.deploymentSync.autoCommitNodeId = id; }};
}

void checkMissingSvnCommitter(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.autoCommitNodeId.isEmpty())
        issues.add(u"deploymentSync/autoCommitNode"_s, Text::tr("No node commits"),
                   Text::tr("Exactly one node must commit. It is usually a receiver."),
                   makeSvnCommitterFix(input.plan));
}

void checkUnknownSvnCommitter(const RuleInput &input, Issues &issues)
{
    const QString committerNodeId = input.plan.deploymentSync.autoCommitNodeId;
    if (usesSvn(input) && !committerNodeId.isEmpty() && input.plan.node(committerNodeId) == nullptr)
        issues.add(u"deploymentSync/autoCommitNode"_s,
                   Text::tr("The node %1 does not exist").arg(committerNodeId),
                   Text::tr("No node would commit."), makeSvnCommitterFix(input.plan));
}

void checkSvnCommitterIsReceiver(const RuleInput &input, Issues &issues)
{
    const QString &id = input.plan.deploymentSync.autoCommitNodeId;
    // Search all receivers instead of looking up the node by ID, because an invalid plan may
    // contain the same node ID twice.
    const QList<NodePlan> receivers = input.plan.nodesWith(Role::Receiver);
    const bool isReceiver =
        std::ranges::any_of(receivers, [&id](const NodePlan &node) { return node.id == id; });
    if (!usesSvn(input) || id.isEmpty() || input.plan.node(id) == nullptr || isReceiver ||
        receivers.isEmpty())
        return;
    issues.add(
        u"deploymentSync/autoCommitNode"_s, Text::tr("%1 commits and is not a receiver").arg(id),
        Text::tr("Receivers start first, so use one of them."), makeSvnCommitterFix(input.plan));
}

/// Reports a committing node that cannot start alone, so that the other nodes cannot wait for its
/// first commit (facts: subversion, first commit).
void checkSvnCommitterIsWellKnown(const RuleInput &input, Issues &issues)
{
    const QString &id = input.plan.deploymentSync.autoCommitNodeId;
    const bool hasWellKnownMember =
        std::ranges::any_of(input.plan.nodes, [&input](const NodePlan &node) {
            return isWellKnownMember(input.plan, node);
        });
    if (usesSvn(input) && hasWellKnownMember && input.plan.node(id) != nullptr &&
        firstCommitterId(input.plan).isEmpty())
        issues.add(u"cluster/wellKnownMembers"_s,
                   Text::tr("%1 commits and is not a well-known member").arg(id),
                   Text::tr("It cannot start alone. In a new cluster, the nodes that start before "
                            "its first commit may get no applications."),
                   {Text::tr("Make all nodes well-known members"),
                    [](ClusterPlan &plan) { plan.cluster.wellKnownMembers.reset(); }});
}

/// Reports a plan without SVN client libraries. Nothing is synchronized without them, and the
/// server log does not state the cause (facts: subversion, client libraries).
void checkMissingSvnJars(const RuleInput &input, Issues &issues)
{
    if (usesSvn(input) && input.plan.deploymentSync.clientJars.isEmpty() &&
        !input.areInstalledJarsKnown())
        issues.add(u"deploymentSync/clientJars"_s, Text::tr("The SVN client libraries are missing"),
                   Text::tr("Without them, nothing is synchronized."), missingSvnClientFix(input));
}

void checkIncompleteSvnJars(const RuleInput &input, Issues &issues)
{
    const QStringList &jars = input.plan.deploymentSync.clientJars;
    if (!usesSvn(input) || jars.isEmpty() || input.areInstalledJarsKnown())
        return;
    if (const QStringList missing = jarFileNames(missingSvnJars(jars)); !missing.isEmpty())
        issues.add(u"deploymentSync/clientJars"_s, Text::tr("The SVN client libraries are missing"),
                   missing.join(u", "_s), missingSvnClientFix(input));
}

void checkPlainHttpIsAllowed(const RuleInput &input, Issues &issues)
{
    const DeploymentSyncPlan &sync = input.plan.deploymentSync;
    if (usesPlainHttp(sync) && !sync.allowsPlainHttp)
        issues.add(
            u"deploymentSync/url"_s,
            Text::tr("The Subversion password would be sent without encryption"),
            Text::tr("Use an https URL, or agree to plain HTTP (deploymentSync/allowPlainHttp)."),
            {Text::tr("Allow HTTP"),
             [](ClusterPlan &plan) { plan.deploymentSync.allowsPlainHttp = true; }});
}

constexpr Rule kSyncRules[] = {
    {"sync.none", Severity::Hint, checkSynchronizationDisabled, "subversion, synchronizer"},
    {"sync.url.missing", Severity::Error, checkMissingSvnUrl, "subversion, repository", kBlocksAll},
    {"sync.url.no-scheme", Severity::Error, checkMissingSvnUrlScheme, "subversion, repository",
     kBlocksAll},
    {"sync.url.svn-ssh", Severity::Error, checkUnsupportedSvnSsh, "subversion, repository",
     kBlocksAll},
    {"sync.url.scheme", Severity::Error, checkUnsupportedSvnUrlScheme, "subversion, repository",
     kBlocksAll},
    {"sync.url.placeholder", Severity::Error, checkPlaceholderSvnUrl, "subversion, repository",
     kBlocksAll},
    {"sync.url.credentials", Severity::Error, checkCredentialsInSvnUrl, "subversion, repository",
     kBlocksAll, IssueFlag::ExplainsOthers},
    {"sync.url.plain-http", Severity::Error, checkPlainHttpIsAllowed, "subversion, repository",
     kBlocksWriting},
    {"sync.user.missing", Severity::Warning, checkMissingSvnUser, "subversion, repository"},
    {"sync.commit-node.missing", Severity::Error, checkMissingSvnCommitter,
     "subversion, synchronizer", kBlocksAll},
    {"sync.commit-node.unknown", Severity::Error, checkUnknownSvnCommitter,
     "subversion, synchronizer", kBlocksAll},
    {"sync.commit-node.not-a-receiver", Severity::Warning, checkSvnCommitterIsReceiver,
     "subversion, synchronizer"},
    {"sync.commit-node.not-well-known", Severity::Warning, checkSvnCommitterIsWellKnown,
     "subversion, first commit"},
    {"sync.client-jars.missing", Severity::Hint, checkMissingSvnJars,
     "subversion, client libraries", kBlocksNothing, IssueFlag::MissingJar},
    {"sync.client-jars.incomplete", Severity::Warning, checkIncompleteSvnJars,
     "subversion, client libraries", kBlocksNothing, IssueFlag::MissingJar},
};

} // namespace

std::span<const Rule> deploymentSyncRules()
{
    return kSyncRules;
}

} // namespace das
