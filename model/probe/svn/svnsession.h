#pragma once

#include "probe/blocking.h"
#include "probe/relay.h"
#include "probe/svn/svnauth.h"
#include "probe/svn/svntunnel.h"

#include <atomic>
#include <memory>

namespace das {

/// Why libsvn could not do what it was asked.
enum class SvnFailure : quint8 {
    None,
    TimeUp,
    Stopped,       ///< by the user
    Certificate,   ///< not trusted; see SvnSession::certificate()
    WrongPassword, ///< user and password were given and not accepted
    NoUser,        ///< a user is demanded and none is there
    Forbidden,     ///< signed in, and still not allowed
    NotFound,      ///< no repository there, or no such path in it
    Moved,         ///< the server names another URL
    Readable,      ///< no sign-in that keeps the password secret
    Other,
};

/// What a repository says of itself.
struct SvnRepository {
    QString root;
    QString uuid;
    qint64 revision = -1;
    QStringList missing;   ///< folders that the committing node makes, the outermost first
    bool isFilled = false; ///< the folder that the nodes check out holds something
};

/// One session of libsvn with a repository, which keeps to the budget of its run. It reads and
/// writes nothing below ~/.subversion, asks nobody anything and trusts no certificate by itself.
class SvnSession {
public:
    /// `folder`: below the URL, where the nodes check out; it need not be there yet.
    SvnSession(ProbeRun &run, SvnTarget target, SvnSignIn signIn, QString folder);
    ~SvnSession();
    Q_DISABLE_COPY_MOVE(SvnSession)

    /// Signs in, as far as the server asks. `address`: of the server's host. `hidesPassword`: at
    /// first it did not ask for a readable one, so that it gets none.
    bool open(const QString &address, bool hidesPassword);
    /// Root, identity and newest revision, and which folders are missing.
    bool look(SvnRepository &repository);
    /// Lists the folder, or the one that it will be made in.
    bool read(SvnRepository &repository);
    /// Opens a transaction, changes in it what the committing node would change, and aborts it:
    /// nothing is committed. Only if the server falls silent between opening it and saying its
    /// name does it stay, until `svnadmin rmtxns`.
    bool tryCommit(const SvnRepository &repository);
    /// The oldest version of Subversion that can do what the server says it can: "1.10".
    QString oldestVersion();

    /// Whether the server asked for a user and password.
    bool wasAsked() const { return m_signIn.wasAsked; }
    SvnFailure failure() const { return m_failure; }
    /// What libsvn says about the failure.
    QString reason() const { return m_reason; }
    SvnCertificate certificate() const { return m_signIn.untrusted.value_or(SvnCertificate()); }

private:
    enum class Phase : quint8 { Reading, Committing, Aborting };

    bool isTimeUp() const;
    bool keep(svn_error_t *error);
    apr_hash_t *configuration(bool hidesPassword);
    svn_ra_callbacks2_t *callbacks();
    bool climb(SvnRepository &repository);
    svn_error_t *changeSomething(const svn_delta_editor_t &editor, void *edit,
                                 const SvnRepository &repository);

    ProbeRun &m_run;
    SvnTarget m_target;
    QString m_folder;
    SvnTunnel m_tunnel;
    SvnSignIn m_signIn;
    std::atomic<Phase> m_phase = Phase::Reading;
    apr_pool_t *m_pool = nullptr; ///< of the session; its end closes the connections
    svn_ra_session_t *m_session = nullptr;
    SvnFailure m_failure = SvnFailure::None;
    QString m_reason;
    std::unique_ptr<Relay> m_relay;
    std::optional<Watchdog> m_watchdog; ///< last: its thread looks at what stands above
};

} // namespace das
