#pragma once

/// \file
/// Wraps libsvn for the Subversion connection test in svnprobe.cpp, which checks that the nodes
/// will be able to read from and commit to the repository.

#include "setup/services/blocking.h"
#include "setup/services/relay.h"
#include "setup/services/svn/svnauth.h"
#include "setup/services/svn/svntunnel.h"

#include <atomic>
#include <memory>

namespace das {

/// The reason why an operation of SvnSession failed.
enum class SvnFailure : quint8 {
    None,
    TimedOut,
    Cancelled, ///< The user cancelled the test.
    /// The server's certificate is not trusted. See SvnSession::certificate().
    UntrustedCertificate,
    WrongPassword,          ///< The server rejected the user name or password.
    UserRequired,           ///< The server requires a user, but the plan has none.
    Forbidden,              ///< The server denied access to the repository or folder.
    NotFound,               ///< The repository or the path in it does not exist.
    Redirected,             ///< The server redirects to another URL.
    InsecureAuthentication, ///< The server only offers authentication that exposes the password.
    Other,
};

/// The information that SvnSession reads from a Subversion repository.
struct SvnRepository {
    QString root;
    QString uuid;
    qint64 revision = -1;
    /// The components of the checkout folder's path that do not exist in the repository yet,
    /// parents first. DAS creates these folders with its first commit.
    QStringList missingCheckoutFolders;
    /// True if the folder that the nodes check out exists and is not empty.
    bool checkoutFolderHasFiles = false;
};

/// A libsvn session whose operations are aborted when the connection test times out.
///
/// The session never uses ~/.subversion, never prompts and never accepts an untrusted certificate.
/// Operations return false on failure; failure() and errorText() then give the cause.
class SvnSession {
public:
    /// Creates a session without connecting. `folder` is the folder that the nodes check out,
    /// relative to the repository URL. The folder may be missing from the repository.
    SvnSession(ProbeRun &run, SvnTarget target, SvnAuthState authState, QString folder);
    ~SvnSession();
    Q_DISABLE_COPY_MOVE(SvnSession)

    /// Connects to the IP address `address`, and signs in if the server requires it. If
    /// `forbidsBasicAuth` is true, the password is never sent with HTTP Basic authentication.
    bool open(const QString &address, bool forbidsBasicAuth);
    /// Reads the root URL, the UUID, the latest revision and the missing folders into `repository`.
    bool readRepositoryInfo(SvnRepository &repository);
    /// Tests read access by listing the checkout folder, or its nearest existing parent. Sets
    /// `repository.checkoutFolderHasFiles`. Returns false on failure.
    bool listCheckoutFolder(SvnRepository &repository);
    /// Tests write access by starting a commit and then aborting it, so nothing is committed. If
    /// the server hangs, a stale transaction may remain, which `svnadmin rmtxns` removes.
    bool tryCommit(const SvnRepository &repository);
    /// Infers the oldest Subversion version that the server can have, such as "1.10", from the
    /// features that it supports. Returns an empty string on failure.
    QString queryMinimumServerVersion();

    /// Returns whether the server requested a user name and password.
    bool wereCredentialsRequested() const { return m_authState.wereCredentialsRequested; }
    SvnFailure failure() const { return m_failure; }
    /// Returns libsvn's message for the last failure, or the new URL after a redirect.
    QString errorText() const { return m_errorText; }
    SvnCertificate certificate() const
    {
        return m_authState.untrustedCertificate.value_or(SvnCertificate());
    }

private:
    enum class Phase : quint8 { Reading, Committing, Aborting };

    bool isTimeUp() const;
    bool checkSvnResult(svn_error_t *error);
    apr_hash_t *createConfiguration(bool forbidsBasicAuth);
    svn_ra_callbacks2_t *callbacks();
    bool moveToExistingParentFolder(SvnRepository &repository);
    svn_error_t *makeTestCommitChanges(const svn_delta_editor_t &editor, void *editBaton,
                                       const SvnRepository &repository);

    ProbeRun &m_run;
    SvnTarget m_target;
    QString m_checkoutFolder;
    SvnTunnel m_tunnel;
    SvnAuthState m_authState;
    std::atomic<Phase> m_phase = Phase::Reading;
    /// The memory pool of the session. Destroying the pool closes the connections.
    apr_pool_t *m_pool = nullptr;
    svn_ra_session_t *m_session = nullptr;
    SvnFailure m_failure = SvnFailure::None;
    QString m_errorText;
    std::unique_ptr<Relay> m_relay;
    /// Declared last and thus destroyed first, because the watchdog's thread uses the other
    /// members.
    std::optional<Watchdog> m_watchdog;
};

} // namespace das
