#include "probe/probecatalog.h"

#include "probe/clockdifference.h"
#include "probe/hostaddress.h"
#include "probe/svn/svnhandshake.h"
#include "probe/svn/svnsession.h"
#include "support/text.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QVersionNumber>

namespace das {

namespace {

const QString kSvnServer = u"server"_s;
const QString kCertificate = u"certificate"_s;
const QString kSvnSignIn = u"sign-in"_s;
const QString kRepository = u"repository"_s;
const QString kRead = u"read"_s;
const QString kCommit = u"commit"_s;
const QString kSvnVersion = u"version"_s;
const QString kClock = u"clock"_s;

QList<ProbeCheck> checksFor(const QString &scheme)
{
    QList<ProbeCheck> checks{
        {kSvnServer, Text::tr("Server")},      {kSvnSignIn, Text::tr("Sign-in")},
        {kRepository, Text::tr("Repository")}, {kRead, Text::tr("Reading")},
        {kCommit, Text::tr("Committing")},     {kSvnVersion, Text::tr("Version")},
    };
    if (scheme == "https"_L1)
        checks.insert(1, {kCertificate, Text::tr("Certificate")});
    if (scheme == "http"_L1)
        checks.append({kClock, Text::tr("Clock")});
    return checks;
}

/// The checks of one run, in their order.
class SvnCheck {
public:
    SvnCheck(ProbeRun &run, const SvnTarget &target, const DeploymentSyncPlan &plan,
             const QString &password)
        : m_run(run),
          m_target(target),
          m_user(plan.user),
          m_session(run, target, {plan.user.toUtf8(), password.toUtf8()},
                    plan.appendTenantId ? superTenantFolder() : QString())
    {
    }

    void run();

private:
    /// What kept libsvn from doing what `check` is about.
    ProbeFault wordsFor(const QString &check) const;
    bool reportServer();
    bool reportOpening();
    bool reportReading();
    void reportCertificate();
    void reportRepository();
    void reportVersion();
    void reportClock();
    QString hostAndPort() const { return hostPort(m_target.host, m_target.port); }

    ProbeRun &m_run;
    SvnTarget m_target;
    QString m_user;
    SvnSession m_session;
    SvnHandshake m_handshake;
    SvnRepository m_repository;
    bool m_isOpen = false;
};

void SvnCheck::run()
{
    if (!reportServer() || !reportOpening() || !reportReading())
        return;
    if (m_session.tryCommit(m_repository)) {
        m_run.report(kCommit, ProbeStatus::Passed,
                     Text::tr("The user can commit. The test committed nothing"));
    } else {
        const ProbeFault fault = wordsFor(kCommit);
        m_run.report(kCommit, ProbeStatus::Failed, fault.summary, fault.hint);
        if (m_run.remainingMs() == 0 || m_session.failure() == SvnFailure::TimeUp)
            return m_run.skipRest(Text::tr("Not tested: the time was up"));
    }
    reportVersion();
    if (m_target.scheme == "http"_L1)
        reportClock();
}

bool SvnCheck::reportServer()
{
    const ProbeResult<SvnHandshake> handshake = readSvnGreeting(m_target, m_run);
    if (!handshake) {
        m_run.giveUp(kSvnServer, handshake.error(),
                     Text::tr("Not tested: no Subversion server responded"));
        return false;
    }
    m_handshake = *handshake;
    QJsonObject facts{{u"address"_s, m_handshake.address}};
    if (!m_handshake.http.server.isEmpty())
        facts.insert(u"server"_s, m_run.quoted(m_handshake.http.server));
    m_run.report(kSvnServer, ProbeStatus::Passed, Text::tr("%1 responds").arg(hostAndPort()), {},
                 facts);
    return true;
}

/// Certificate and sign-in: what the first words with the repository show.
bool SvnCheck::reportOpening()
{
    m_isOpen = m_session.open(m_handshake.address, m_handshake.http.hidesPassword);
    const SvnFailure failure = m_session.failure();
    if (m_target.scheme == "https"_L1) {
        reportCertificate();
        if (failure == SvnFailure::Certificate) {
            m_run.skipRest(Text::tr("Not tested: the server is not trusted"));
            return false;
        }
    }
    if (failure == SvnFailure::WrongPassword || failure == SvnFailure::NoUser ||
        failure == SvnFailure::Readable) {
        m_run.giveUp(kSvnSignIn, wordsFor(kSvnSignIn), Text::tr("Not tested: not signed in"));
        return false;
    }
    if (m_isOpen || failure == SvnFailure::Forbidden)
        m_run.report(kSvnSignIn, ProbeStatus::Passed,
                     m_session.wasAsked() ? Text::tr("Signed in as %1").arg(m_user)
                                          : Text::tr("The server does not require a user so far"));
    return true;
}

bool SvnCheck::reportReading()
{
    if (!m_isOpen || !m_session.look(m_repository)) {
        const bool isForbidden = m_session.failure() == SvnFailure::Forbidden;
        if (isForbidden)
            m_run.report(kRepository, ProbeStatus::Skipped, Text::tr("Not visible"));
        const QString &check = isForbidden ? kRead : kRepository;
        m_run.giveUp(check, wordsFor(check),
                     isForbidden ? Text::tr("Not tested: cannot read")
                                 : Text::tr("Not tested: the repository is missing"));
        return false;
    }
    reportRepository();
    if (!m_session.read(m_repository)) {
        m_run.giveUp(kRead, wordsFor(kRead), Text::tr("Not tested: cannot read"));
        return false;
    }
    const QJsonObject facts{{u"missingFolders"_s, m_repository.missing.join(u'/')},
                            {u"isFilled"_s, m_repository.isFilled}};
    // The first synchronisation removes what stands in its way, on the committing node too.
    if (m_repository.isFilled)
        m_run.report(kRead, ProbeStatus::Warned,
                     Text::tr("The repository already contains files. They replace folders of the "
                              "same names on a new node"),
                     Text::tr("Use an empty folder for a new cluster"), facts);
    else
        m_run.report(kRead, ProbeStatus::Passed,
                     m_repository.missing.isEmpty()
                         ? Text::tr("The user can read")
                         : Text::tr("The user can read. The node that commits creates %1")
                               .arg(m_run.quoted(m_repository.missing.join(u'/'))),
                     {}, facts);
    return true;
}

/// `missing`: the URL of a folder that somebody else could make.
ProbeFault accessWords(const QString &check, const QString &user, const QString &missing)
{
    const bool isCommit = check == kCommit;
    if (user.isEmpty())
        return {isCommit ? Text::tr("Committing requires a user")
                         : Text::tr("Reading requires a user"),
                Text::tr("Enter a user of the repository and the password")};
    return {isCommit ? Text::tr("%1 can sign in, but not commit").arg(user)
                     : Text::tr("%1 can sign in, but not read").arg(user),
            Text::tr("Grant %1 read and write access (rw) to the repository's folder").arg(user) +
                (missing.isEmpty()
                     ? QString()
                     : Text::tr(", or create the missing folder: svn mkdir --parents %1")
                           .arg(missing))};
}

ProbeFault SvnCheck::wordsFor(const QString &check) const
{
    const QString said = m_run.quoted(m_session.reason());
    switch (m_session.failure()) {
    case SvnFailure::TimeUp:
        return {
            Text::tr("%1 is too slow: not finished within %2")
                .arg(hostAndPort(), secondsText(m_run.budget())),
            Text::tr("Check the port and the load of the server, or allow more time for the test")};
    case SvnFailure::Stopped:
        return {Text::tr("Stopped")};
    case SvnFailure::WrongPassword:
        return {Text::tr("Access denied for %1: wrong user or password").arg(m_user),
                Text::tr("Check user and password. Both are case-sensitive")};
    case SvnFailure::NoUser:
    case SvnFailure::Forbidden:
        return accessWords(check, m_user,
                           m_repository.missing.isEmpty()
                               ? QString()
                               : m_run.quoted(m_target.url + u'/' + superTenantFolder()));
    case SvnFailure::NotFound:
        return {Text::tr("No repository at %1").arg(m_run.quoted(m_target.url)),
                Text::tr("Check the path of the URL. It starts with the name of the repository")};
    case SvnFailure::Readable:
        return {Text::tr("%1 requests an unencrypted password. It was not sent").arg(hostAndPort()),
                Text::tr("Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https")};
    case SvnFailure::Moved:
        return {Text::tr("The server redirects to %1").arg(said), Text::tr("Enter that URL")};
    case SvnFailure::None:
    case SvnFailure::Certificate:
    case SvnFailure::Other:
        break;
    }
    if (check == kRepository && m_target.scheme != "svn"_L1)
        return {Text::tr("A web server, but without Subversion at this URL: %1").arg(said),
                Text::tr("Check host, port and path")};
    return {Text::tr("The server responds with an error: %1").arg(said),
            Text::tr("Check the log of the Subversion server")};
}

void SvnCheck::reportCertificate()
{
    const SvnFailure failure = m_session.failure();
    const bool isUnclear = failure == SvnFailure::TimeUp || failure == SvnFailure::Stopped ||
                           failure == SvnFailure::Other;
    if (isUnclear && !m_session.wasAsked())
        return m_run.report(kCertificate, ProbeStatus::Skipped, Text::tr("Not visible"));
    if (failure != SvnFailure::Certificate)
        return m_run.report(kCertificate, ProbeStatus::Passed,
                            Text::tr("The certificate is trusted"));
    const SvnCertificate certificate = m_session.certificate();
    const QJsonObject facts{{u"subject"_s, m_run.quoted(certificate.subject)},
                            {u"issuer"_s, m_run.quoted(certificate.issuer)},
                            {u"validFrom"_s, certificate.validFrom},
                            {u"validUntil"_s, certificate.validUntil},
                            {u"sha256"_s, certificate.sha256},
                            {u"sha1"_s, certificate.sha1},
                            {u"failures"_s, QJsonArray::fromStringList(certificate.failures)}};
    m_run.report(kCertificate, ProbeStatus::Warned,
                 Text::tr("The certificate is not trusted: %1. Subject %2, issuer %3, valid from "
                          "%4 until %5, SHA-256 %6, SHA-1 %7")
                     .arg(certificate.failures.join(", "_L1), m_run.quoted(certificate.subject),
                          m_run.quoted(certificate.issuer), certificate.validFrom,
                          certificate.validUntil, certificate.sha256, certificate.sha1),
                 Text::tr("The nodes accept it, but this test does not. Add its issuer to the "
                          "trusted certificates of this computer to test the rest"),
                 facts);
}

void SvnCheck::reportRepository()
{
    const QString version = svnVersionIn(m_handshake.http.server);
    QJsonObject facts{{u"uuid"_s, m_run.quoted(m_repository.uuid)},
                      {u"root"_s, m_run.quoted(m_repository.root)},
                      {u"revision"_s, m_repository.revision}};
    if (!version.isEmpty())
        facts.insert(u"serverVersion"_s, version);
    m_run.report(kRepository, ProbeStatus::Passed,
                 Text::tr("A repository at revision %1").arg(m_repository.revision), {}, facts);
}

/// The products' client was made for 1.7 and 1.8, and works with servers up to 1.14.
void SvnCheck::reportVersion()
{
    const QString said = svnVersionIn(m_handshake.http.server);
    const QString version = said.isEmpty() ? m_session.oldestVersion() : said;
    if (version.isEmpty())
        return m_run.report(kSvnVersion, ProbeStatus::Skipped,
                            Text::tr("The version of the server is unknown"));
    const QVersionNumber number = QVersionNumber::fromString(version);
    const QString words = said.isEmpty() ? Text::tr("Subversion %1 or later").arg(version)
                                         : Text::tr("Subversion %1").arg(version);
    const QJsonObject facts{{said.isEmpty() ? u"atLeast"_s : u"serverVersion"_s, version}};
    if (number < QVersionNumber(1, 7))
        return m_run.report(kSvnVersion, ProbeStatus::Warned,
                            Text::tr("%1 is too old: 1.7 or newer is required").arg(words),
                            Text::tr("Update the server"), facts);
    m_run.report(kSvnVersion, ProbeStatus::Passed, words, {}, facts);
}

void SvnCheck::reportClock()
{
    const std::optional<QDateTime> date = parseHttpDate(m_handshake.http.date);
    if (!date)
        return m_run.report(kClock, ProbeStatus::Skipped,
                            Text::tr("The time of the server is unknown"));
    const CheckResult issue =
        clockDifference(hostAndPort(), *date, m_handshake.answeredAt, std::chrono::seconds(1));
    m_run.report(kClock, issue.status, issue.summary, issue.hint, issue.facts);
}

QList<ProbeTask> svnTasks(const ProbeInput &input)
{
    const DeploymentSyncPlan &plan = input.plan.deploymentSync;
    const QString url = plan.url.trimmed();
    if (plan.kind != SyncKind::Svn || url.isEmpty())
        return {};
    const auto target = svnTarget(url);
    ProbeTask task;
    task.probe = u"svn"_s;
    task.where = u"deploymentSync/url"_s;
    task.hosts = hostsOfPlan(input.plan);
    const QString password = input.secrets.value(kSvnPasswordName);
    task.secrets = {password};
    if (!target) {
        static const QRegularExpression user(u"(?<=//)[^/]*@"_s);
        task.target = url.section(u'/', 0, 2).remove(user);
        task.checks = checksFor({});
        task.run = [refusal = target.error()](ProbeRun &run) {
            run.giveUp(kSvnServer, refusal, Text::tr("Not tested: the URL is missing"));
        };
        return {task};
    }
    task.target = hostPort(target->host, target->port);
    task.checks = checksFor(target->scheme);
    task.run = [place = *target, plan, password](ProbeRun &run) {
        SvnCheck(run, place, plan, password).run();
    };
    return {task};
}

} // namespace

Probe svnProbe()
{
    return {u"svn"_s, Text::tr("Subversion"), svnTasks};
}

} // namespace das
