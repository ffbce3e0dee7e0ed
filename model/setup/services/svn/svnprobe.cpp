#include "setup/services/probecatalog.h"

#include "base/support/text.h"
#include "setup/services/clockdifference.h"
#include "setup/services/hostaddress.h"
#include "setup/services/svn/svnhandshake.h"
#include "setup/services/svn/svnsession.h"

#include <QRegularExpression>
#include <QVersionNumber>

namespace das {

namespace {

/// The repository folder that holds the artifacts of the super tenant, which is WSO2's default
/// tenant (facts: subversion, repository).
const QString kSuperTenantFolder = u"-1234"_s;

QList<CheckId> svnChecksForScheme(const QString &scheme)
{
    QList<CheckId> checks{
        CheckId::Server,  CheckId::SignIn,     CheckId::Repository,
        CheckId::Reading, CheckId::Committing, CheckId::Version,
    };
    if (scheme == "https"_L1)
        checks.insert(1, CheckId::Certificate);
    if (scheme == "http"_L1)
        checks.append(CheckId::Clock);
    return checks;
}

/// Runs the checks of the Subversion connection test in order, and reports each result.
class SvnConnectionTest {
public:
    SvnConnectionTest(ProbeRun &run, const SvnTarget &target, const DeploymentSyncPlan &plan,
                      const QString &password)
        : m_run(run),
          m_target(target),
          m_user(plan.user),
          m_session(run, target, {plan.user.toUtf8(), password.toUtf8()},
                    plan.appendTenantId ? kSuperTenantFolder : QString())
    {
    }

    void run();
    /// Reports whether the server responds, and returns that. No user or password is sent.
    bool checkServerResponds();

private:
    /// Returns the user-facing description of the session's last failure, which occurred during
    /// `check`.
    ProbeError describeFailure(CheckId check) const;
    bool checkCertificateAndSignIn();
    /// Reports whether the user may read the repository. Returns false if the test cannot continue.
    bool checkReadAccess();
    void reportCertificate();
    void reportRepositoryInfo();
    void reportServerVersion();
    void reportClockDifference();
    QString hostAndPort() const { return formatHostAndPort(m_target.host, m_target.port); }

    ProbeRun &m_run;
    SvnTarget m_target;
    QString m_user;
    SvnSession m_session;
    SvnHandshake m_handshake;
    SvnRepository m_repository;
    bool m_isSessionOpen = false;
};

void SvnConnectionTest::run()
{
    if (!checkServerResponds() || !checkCertificateAndSignIn() || !checkReadAccess())
        return;
    if (m_session.tryCommit(m_repository)) {
        m_run.report(CheckId::Committing, State::Passed,
                     Text::tr("The user may commit. The repository's hooks were not tried"));
    } else {
        const ProbeError fault = describeFailure(CheckId::Committing);
        m_run.report(CheckId::Committing, State::Error, fault.summary, fault.hint);
        if (m_run.remainingMs() == 0 || m_session.failure() == SvnFailure::TimedOut)
            return m_run.skipRemainingChecks(Text::tr("Not tested: the time was up"));
    }
    reportServerVersion();
    if (m_target.scheme == "http"_L1)
        reportClockDifference();
}

bool SvnConnectionTest::checkServerResponds()
{
    const ProbeResult<SvnHandshake> handshake = performSvnHandshake(m_target, m_run);
    if (!handshake) {
        m_run.failAndSkipRemaining(CheckId::Server, handshake.error(),
                                   Text::tr("Not tested: no Subversion server responded"));
        return false;
    }
    m_handshake = *handshake;
    QVariantMap details{{u"address"_s, m_handshake.address}};
    if (!m_handshake.http.server.isEmpty())
        details.insert(u"server"_s, m_run.redacted(m_handshake.http.server));
    m_run.report(CheckId::Server, State::Passed, Text::tr("%1 responds").arg(hostAndPort()), {},
                 details);
    return true;
}

/// Connects to the Subversion server, and reports whether its certificate is trusted and the
/// sign-in works. Returns false if the test cannot continue.
bool SvnConnectionTest::checkCertificateAndSignIn()
{
    m_isSessionOpen = m_session.open(m_handshake.address, m_handshake.http.forbidsBasicAuth);
    const SvnFailure failure = m_session.failure();
    if (m_target.scheme == "https"_L1) {
        reportCertificate();
        if (failure == SvnFailure::UntrustedCertificate) {
            m_run.skipRemainingChecks(Text::tr("Not tested: the server is not trusted"));
            return false;
        }
    }
    if (failure == SvnFailure::WrongPassword || failure == SvnFailure::UserRequired ||
        failure == SvnFailure::InsecureAuthentication) {
        m_run.failAndSkipRemaining(CheckId::SignIn, describeFailure(CheckId::SignIn),
                                   Text::tr("Not tested: not signed in"));
        return false;
    }
    if (m_isSessionOpen || failure == SvnFailure::Forbidden)
        m_run.report(CheckId::SignIn, State::Passed,
                     m_session.wereCredentialsRequested()
                         ? Text::tr("Signed in as %1").arg(m_user)
                         : Text::tr("The server does not require a user so far"));
    return true;
}

bool SvnConnectionTest::checkReadAccess()
{
    if (!m_isSessionOpen || !m_session.readRepositoryInfo(m_repository)) {
        const bool isForbidden = m_session.failure() == SvnFailure::Forbidden;
        if (isForbidden)
            m_run.report(CheckId::Repository, State::NotChecked, Text::tr("Not visible"));
        const CheckId check = isForbidden ? CheckId::Reading : CheckId::Repository;
        m_run.failAndSkipRemaining(check, describeFailure(check),
                                   isForbidden ? Text::tr("Not tested: cannot read")
                                               : Text::tr("Not tested: the repository is missing"));
        return false;
    }
    reportRepositoryInfo();
    if (!m_session.listCheckoutFolder(m_repository)) {
        m_run.failAndSkipRemaining(CheckId::Reading, describeFailure(CheckId::Reading),
                                   Text::tr("Not tested: cannot read"));
        return false;
    }
    const QVariantMap details{{u"missingFolders"_s, m_repository.missingCheckoutFolders.join(u'/')},
                              {u"isFilled"_s, m_repository.checkoutFolderHasFiles}};
    // Warn if the repository already contains files. A new node's first checkout would replace the
    // node's local files that have the same names.
    if (m_repository.checkoutFolderHasFiles)
        m_run.report(CheckId::Reading, State::Warning,
                     Text::tr("The repository already contains files. They replace folders of the "
                              "same names on a new node"),
                     Text::tr("Keep them if your cluster already uses this folder. A new cluster "
                              "needs an empty one"),
                     details);
    else
        m_run.report(
            CheckId::Reading, State::Passed,
            m_repository.missingCheckoutFolders.isEmpty()
                ? Text::tr("Read access is OK")
                : Text::tr("Read access is OK. The committing node will create the folder %1")
                      .arg(m_run.redacted(m_repository.missingCheckoutFolders.join(u'/'))),
            {}, details);
    return true;
}

/// Returns the error for a user who may not read or commit. If `missingFolderUrl` is set, the error
/// also suggests creating that folder in the repository.
ProbeError svnAccessDeniedError(CheckId check, const QString &user, const QString &missingFolderUrl)
{
    const bool isCommitCheck = check == CheckId::Committing;
    if (user.isEmpty())
        return {isCommitCheck ? Text::tr("Committing requires a user")
                              : Text::tr("Reading requires a user"),
                Text::tr("Enter a user of the repository and the password")};
    return {isCommitCheck ? Text::tr("%1 can sign in, but not commit").arg(user)
                          : Text::tr("%1 can sign in, but not read").arg(user),
            Text::tr("Grant %1 read and write access (rw) to the repository's folder").arg(user) +
                (missingFolderUrl.isEmpty()
                     ? QString()
                     : Text::tr(", or create the missing folder: svn mkdir --parents %1")
                           .arg(missingFolderUrl))};
}

ProbeError SvnConnectionTest::describeFailure(CheckId check) const
{
    const QString errorText = m_run.redacted(m_session.errorText());
    switch (m_session.failure()) {
    case SvnFailure::TimedOut:
        return {
            Text::tr("%1 is too slow: not finished within %2")
                .arg(hostAndPort(), formatSeconds(m_run.budget())),
            Text::tr("Check the port and the load of the server, or allow more time for the test")};
    case SvnFailure::Cancelled:
        return {Text::tr("Stopped")};
    case SvnFailure::WrongPassword:
        return {Text::tr("Access denied for %1: wrong user or password").arg(m_user),
                Text::tr("Check user and password. Both are case-sensitive")};
    case SvnFailure::UserRequired:
    case SvnFailure::Forbidden:
        return svnAccessDeniedError(check, m_user,
                                    m_repository.missingCheckoutFolders.isEmpty()
                                        ? QString()
                                        : m_run.redacted(m_target.url + u'/' + kSuperTenantFolder));
    case SvnFailure::NotFound:
        return {Text::tr("No repository at %1").arg(m_run.redacted(m_target.url)),
                Text::tr("Check the path of the URL. It starts with the name of the repository")};
    case SvnFailure::InsecureAuthentication:
        return {Text::tr("%1 requests an unencrypted password. It was not sent").arg(hostAndPort()),
                Text::tr("Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https")};
    case SvnFailure::Redirected:
        return {Text::tr("The server redirects to %1").arg(errorText), Text::tr("Enter that URL")};
    case SvnFailure::None:
    case SvnFailure::UntrustedCertificate:
    case SvnFailure::Other:
        break;
    }
    if (check == CheckId::Repository && m_target.scheme != "svn"_L1)
        return {Text::tr("A web server, but without Subversion at this URL: %1").arg(errorText),
                Text::tr("Check host, port and path")};
    return {Text::tr("The server responds with an error: %1").arg(errorText),
            Text::tr("Check the log of the Subversion server")};
}

void SvnConnectionTest::reportCertificate()
{
    const SvnFailure failure = m_session.failure();
    const bool isCertificateStateUnknown = failure == SvnFailure::TimedOut ||
                                           failure == SvnFailure::Cancelled ||
                                           failure == SvnFailure::Other;
    if (isCertificateStateUnknown && !m_session.wereCredentialsRequested())
        return m_run.report(CheckId::Certificate, State::NotChecked, Text::tr("Not visible"));
    if (failure != SvnFailure::UntrustedCertificate)
        return m_run.report(CheckId::Certificate, State::Passed,
                            Text::tr("The certificate is trusted"));
    const SvnCertificate certificate = m_session.certificate();
    const QVariantMap details{{u"subject"_s, m_run.redacted(certificate.subject)},
                              {u"issuer"_s, m_run.redacted(certificate.issuer)},
                              {u"validFrom"_s, certificate.validFrom},
                              {u"validUntil"_s, certificate.validUntil},
                              {u"sha256"_s, certificate.sha256Fingerprint},
                              {u"sha1"_s, certificate.sha1Fingerprint},
                              {u"failures"_s, certificate.distrustReasons}};
    m_run.report(CheckId::Certificate, State::Warning,
                 Text::tr("The certificate is not trusted: %1. Subject %2, issuer %3, valid from "
                          "%4 until %5, SHA-256 %6, SHA-1 %7")
                     .arg(certificate.distrustReasons.join(", "_L1),
                          m_run.redacted(certificate.subject), m_run.redacted(certificate.issuer),
                          certificate.validFrom, certificate.validUntil,
                          certificate.sha256Fingerprint, certificate.sha1Fingerprint),
                 Text::tr("The nodes accept it, but this test does not. To test the rest, set the "
                          "environment variable SSL_CERT_FILE to a PEM file with its issuer"),
                 details);
}

void SvnConnectionTest::reportRepositoryInfo()
{
    const QVariantMap details{{u"uuid"_s, m_run.redacted(m_repository.uuid)},
                              {u"root"_s, m_run.redacted(m_repository.root)},
                              {u"revision"_s, m_repository.revision}};
    m_run.report(CheckId::Repository,
                 {State::Passed,
                  Text::tr("A repository at revision %1").arg(m_repository.revision),
                  {},
                  details,
                  {.version = extractSvnVersion(m_handshake.http.server)}});
}

/// Reports the server version. The product's SVN client libraries were made for Subversion 1.7 and
/// 1.8, and work with servers up to 1.14.
void SvnConnectionTest::reportServerVersion()
{
    const QString reportedVersion = extractSvnVersion(m_handshake.http.server);
    const QString version =
        reportedVersion.isEmpty() ? m_session.queryMinimumServerVersion() : reportedVersion;
    if (version.isEmpty())
        return m_run.report(CheckId::Version, State::NotChecked,
                            Text::tr("The version of the server is unknown"));
    const QVersionNumber versionNumber = QVersionNumber::fromString(version);
    const QString versionText = reportedVersion.isEmpty()
                                    ? Text::tr("Subversion %1 or later").arg(version)
                                    : Text::tr("Subversion %1").arg(version);
    QVariantMap details;
    if (reportedVersion.isEmpty())
        details.insert(u"atLeast"_s, version);
    const ProbeFacts facts{.version = reportedVersion};
    if (versionNumber < QVersionNumber(1, 7))
        return m_run.report(CheckId::Version,
                            {State::Warning,
                             Text::tr("%1 is too old: 1.7 or newer is required").arg(versionText),
                             Text::tr("Update the server"), details, facts});
    m_run.report(CheckId::Version, {State::Passed, versionText, {}, details, facts});
}

void SvnConnectionTest::reportClockDifference()
{
    const std::optional<QDateTime> date = parseHttpDate(m_handshake.http.date);
    if (!date)
        return m_run.report(CheckId::Clock, State::NotChecked,
                            Text::tr("The time of the server is unknown"));
    const CheckResult clockResult = checkClockDifference(
        hostAndPort(), *date, m_handshake.localTimeAtResponse, std::chrono::seconds(1));
    m_run.report(CheckId::Clock, clockResult);
}

} // namespace

QList<ProbeTask> svnTestTasks(const ProbeInput &input)
{
    const DeploymentSyncPlan &plan = input.plan.deploymentSync;
    const QString url = plan.url.trimmed();
    if (plan.kind != DeploymentSyncKind::Svn || url.isEmpty())
        return {};
    const auto target = parseSvnUrl(url);
    ProbeTask task;
    task.service = ServiceId::Subversion;
    task.where = u"deploymentSync/url"_s;
    task.hosts = plannedHostAddresses(input.plan);
    const QString password = input.secrets.value(kSvnPasswordName);
    task.secrets = {password};
    if (!target) {
        static const QRegularExpression userInfoPattern(u"(?<=//)[^/]*@"_s);
        task.target = url.section(u'/', 0, 2).remove(userInfoPattern);
        task.checks = svnChecksForScheme({});
        task.run = [urlFault = target.error()](ProbeRun &run) {
            run.failAndSkipRemaining(CheckId::Server, urlFault,
                                     Text::tr("Not tested: the URL is missing or invalid"));
        };
        task.runWithoutSignIn = task.run;
        return {task};
    }
    task.target = formatHostAndPort(target->host, target->port);
    task.checks = svnChecksForScheme(target->scheme);
    task.run = [parsedTarget = *target, plan, password](ProbeRun &run) {
        SvnConnectionTest test(run, parsedTarget, plan, password);
        if (!usesPlainHttp(plan) || plan.allowsPlainHttp)
            test.run();
        else if (test.checkServerResponds())
            run.skipRemainingChecks(
                Text::tr("Not tested: the plan does not allow a password over plain HTTP"));
    };
    task.runWithoutSignIn = [parsedTarget = *target, plan](ProbeRun &run) {
        SvnConnectionTest(run, parsedTarget, plan, {}).checkServerResponds();
    };
    return {task};
}

} // namespace das
