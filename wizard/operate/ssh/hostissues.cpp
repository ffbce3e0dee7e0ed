#include "operate/ssh/hostissues.h"

#include "base/support/text.h"
#include "frame/steps/stepstatus.h"
#include "operate/rollout/deployonhosts.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

/// Describes how the window presents some messages of the host check.
struct HostMessageWording {
    const char *id; ///< The HostCheckMessage::id, which resources/node/operate/ assigns.
    const char *summary;
    /// The plan key of the field that resolves the issue. "%1" is the index of the node.
    const char *planKey = nullptr;
    /// Replaces the advice of the script. "%1" is the first value of the message.
    const char *advice = nullptr;
    bool dependsOnServices = false;
    bool isAboutJava = false; ///< True if a suitable JDK of the host resolves the issue.
};

constexpr const char *kUnsuitableJava = QT_TRANSLATE_NOOP("das", "Java is not suitable");
constexpr const char *kFolderNotWritable = QT_TRANSLATE_NOOP("das", "Folder is not writable");
constexpr const char *kRunsAsRoot = QT_TRANSLATE_NOOP("das", "Server would run as root");
constexpr const char *kPortInUse = QT_TRANSLATE_NOOP("das", "A port is in use");
constexpr const char *kNameNotResolved = QT_TRANSLATE_NOOP("das", "A name does not resolve");

constexpr std::array kHostMessageWordings{
    HostMessageWording{.id = "other-java",
                       .summary = kUnsuitableJava,
                       .planKey = "cluster/javaHome",
                       .advice = QT_TRANSLATE_NOOP("das", "A suitable JDK is in %1."),
                       .isAboutJava = true},
    HostMessageWording{
        .id = "no-java",
        .summary = kUnsuitableJava,
        .planKey = "cluster/javaHome",
        .advice = QT_TRANSLATE_NOOP("das", "Install a suitable JDK, and enter its folder."),
        .isAboutJava = true},
    HostMessageWording{"uncreatable-folder", kFolderNotWritable, "ssh/owner"},
    HostMessageWording{"unwritable", kFolderNotWritable, "nodes/%1/home"},
    HostMessageWording{"unknown-user", QT_TRANSLATE_NOOP("das", "User does not exist"),
                       "ssh/owner"},
    HostMessageWording{"other-owner", QT_TRANSLATE_NOOP("das", "Folder has another owner"),
                       "ssh/owner"},
    HostMessageWording{
        "new-folder-of-root", kRunsAsRoot, "ssh/owner",
        QT_TRANSLATE_NOOP("das", "Enter the user who runs the servers. Otherwise %1 will belong "
                                 "to root.")},
    HostMessageWording{"folder-of-root", kRunsAsRoot},
    HostMessageWording{"open-files", QT_TRANSLATE_NOOP("das", "Limit of open files is low")},
    HostMessageWording{"disk-space", QT_TRANSLATE_NOOP("das", "Disk space is low")},
    HostMessageWording{"heap", QT_TRANSLATE_NOOP("das", "Memory is low"), "nodes/%1/heapSize"},
    HostMessageWording{"clock", QT_TRANSLATE_NOOP("das", "Clock is not synchronized")},
    HostMessageWording{"ports", kPortInUse, "nodes/%1/portOffset"},
    // The cluster port and the other ports have different settings, and this can be either.
    HostMessageWording{"port", kPortInUse},
    HostMessageWording{
        "address", QT_TRANSLATE_NOOP("das", "Address does not match"), "nodes/%1/ip",
        QT_TRANSLATE_NOOP("das", "Enter an address of the host itself. It does not have %1.")},
    HostMessageWording{"own-name", kNameNotResolved},
    HostMessageWording{"name", kNameNotResolved, nullptr, nullptr, true},
    HostMessageWording{"connection", QT_TRANSLATE_NOOP("das", "A connection fails"), nullptr,
                       nullptr, true},
    HostMessageWording{"hosts-file", QT_TRANSLATE_NOOP("das", "Hosts file is not writable"),
                       nullptr,
                       QT_TRANSLATE_NOOP("das", "Make %1 writable, so that the deployment can add "
                                                "the names of the cluster.")},
    HostMessageWording{"unit-disabled", QT_TRANSLATE_NOOP("das", "Service is disabled"), nullptr,
                       QT_TRANSLATE_NOOP("das", "The deployment enables %1.")},
    HostMessageWording{"lost-port-guard", QT_TRANSLATE_NOOP("das", "Event ports will stay open"),
                       "cluster/closeEventPorts",
                       QT_TRANSLATE_NOOP("das", "%1 will no longer close the event ports while "
                                                "the server starts.")},
    HostMessageWording{"logout", QT_TRANSLATE_NOOP("das", "Server would end at logout"),
                       "ssh/owner",
                       QT_TRANSLATE_NOOP("das", "Enter the user who runs the servers, or add %1 "
                                                "to KillExcludeUsers in logind.conf.")}};

/// Returns the text of `message` as a sentence. A name at its beginning keeps its case.
QString hostMessageSentence(const HostCheckMessage &message)
{
    QString text = message.text;
    if (!text.isEmpty() && message.problem.isEmpty() && !message.id.isEmpty() &&
        !text.startsWith(message.values.value(0, u"%"_s)))
        text[0] = text[0].toUpper();
    return withFullStop(text);
}

HostIssue issueForHostMessage(const HostCheckMessage &message, const HostCheck &check,
                              qsizetype nodeIndex)
{
    HostIssue issue{.severity = message.isError ? Severity::Error : Severity::Warning,
                    .summary =
                        message.isError ? Text::tr("Not ready") : Text::tr("Needs attention"),
                    .detail = hostMessageSentence(message),
                    .dependsOnServices = true};
    const auto *wording =
        std::ranges::find_if(kHostMessageWordings, [&message](const HostMessageWording &candidate) {
            return message.id == QLatin1StringView(candidate.id);
        });
    if (wording == kHostMessageWordings.end())
        return issue;
    issue.summary = Text::tr(wording->summary);
    issue.dependsOnServices = wording->dependsOnServices;
    if (wording->advice != nullptr) {
        const QString advice = Text::tr(wording->advice).replace("%1"_L1, message.values.value(0));
        issue.detail = (withFullStop(message.problem) + u' ' + advice).trimmed();
    }
    if (wording->isAboutJava && !check.suitableJava.isEmpty()) {
        issue.remedy = HostIssue::Remedy::UseJdk;
        issue.remedyValue = check.suitableJava;
    } else if (wording->planKey != nullptr) {
        issue.remedy = HostIssue::Remedy::EditSetting;
        issue.remedyValue =
            QString::fromLatin1(wording->planKey).replace("%1"_L1, QString::number(nodeIndex));
    }
    return issue;
}

HostIssue issueForHostKey(const HostKey &key)
{
    return {.summary = Text::tr("Host key is unknown"),
            .detail = key.isJumpHost ? Text::tr("Jump host %1: %2").arg(key.host, key.fingerprint)
                                     : Text::tr("%1: %2").arg(key.host, key.fingerprint),
            .remedy = HostIssue::Remedy::TrustHostKey,
            .remedyValue = key.fingerprint};
}

QList<HostIssue> issuesOfHost(const NodeProgress &node, const HostCheck &check, qsizetype nodeIndex)
{
    if (check.hasNewHostKey())
        return {issueForHostKey(check.newHostKey)};
    const QString failure = withFullStop(withFixInstructions(node.message, {node.remedy}));
    if (node.isUnreachable() && !node.dependsOnSshUser)
        return {{.summary = Text::tr("Cannot sign in"), .detail = failure}};
    if (node.isUnreachable())
        return {{.summary = Text::tr("Cannot sign in"),
                 .detail = failure,
                 .remedy = HostIssue::Remedy::EditSetting,
                 .remedyValue = u"ssh/user"_s}};
    QList<HostIssue> issues;
    if (node.hasFailed && std::ranges::none_of(check.messages, &HostCheckMessage::isError))
        issues.append(
            {.summary = Text::tr("Not ready"), .detail = failure, .dependsOnServices = true});
    QList<HostCheckMessage> messages = check.messages;
    for (const QString &warning : node.warnings) {
        if (std::ranges::count(messages, warning, &HostCheckMessage::text) == 0)
            messages.append({.text = warning});
    }
    for (const HostCheckMessage &message : std::as_const(messages))
        issues.append(issueForHostMessage(message, check, nodeIndex));
    std::ranges::stable_sort(issues, std::greater{}, &HostIssue::severity);
    return issues;
}

} // namespace

bool CheckedHost::isReady() const
{
    return isChecked && std::ranges::count(issues, Severity::Error, &HostIssue::severity) == 0;
}

QList<CheckedHost> checkedHostsOf(const RolloutResult &result, const ClusterPlan &plan)
{
    const auto indexOf = [&plan](const QString &node) {
        return std::ranges::find(plan.nodes, node, &NodePlan::id) - plan.nodes.begin();
    };
    QList<CheckedHost> hosts;
    for (const NodeProgress &node : result.nodes) {
        const HostCheck check = result.hostChecks[node.node];
        hosts.append({node.node, check.isComplete, issuesOfHost(node, check, indexOf(node.node))});
    }
    std::ranges::stable_sort(hosts, {},
                             [&indexOf](const CheckedHost &host) { return indexOf(host.node); });
    return hosts;
}

} // namespace das
