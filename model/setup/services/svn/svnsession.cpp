#include "setup/services/svn/svnsession.h"

#include "setup/services/logging.h"
#include "setup/services/svn/svntunnel.h"

#include <apr_general.h>
#include <svn_config.h>
#include <svn_dirent_uri.h>
#include <svn_error_codes.h>
#include <svn_hash.h>
#include <svn_path.h>
#include <svn_pools.h>
#include <svn_props.h>
#include <svn_ra.h>

#include <algorithm>

namespace das {

namespace {

/// The time reserved for aborting the commit that tests write access. Over HTTP, a commit that is
/// not aborted leaves a stale transaction on the server.
constexpr int kCommitAbortTimeoutMs = 400;

/// Initialises APR and libsvn once for all threads, and returns their pool, which is never
/// destroyed.
apr_pool_t *initializeSvnLibraries()
{
    static apr_pool_t *const pool = [] {
        apr_initialize();
        apr_pool_t *newPool = svn_pool_create(nullptr);
        svn_error_clear(svn_ra_initialize(newPool));
        return newPool;
    }();
    return pool;
}

bool errorChainContains(svn_error_t *error, std::initializer_list<apr_status_t> codes)
{
    return std::ranges::any_of(
        codes, [error](apr_status_t code) { return svn_error_find_cause(error, code) != nullptr; });
}

/// Returns whether `error` or one of its causes is "No such file or directory". Apache's Subversion
/// module (mod_dav_svn) sends that error if the repository's folder does not exist.
bool isNoSuchFile(const svn_error_t *error)
{
    while (error != nullptr && !APR_STATUS_IS_ENOENT(error->apr_err))
        error = error->child;
    return error != nullptr;
}

SvnFailure classifySvnError(svn_error_t *error)
{
    if (errorChainContains(error, {SVN_ERR_RA_DAV_FORBIDDEN, SVN_ERR_RA_NOT_AUTHORIZED,
                                   SVN_ERR_AUTHZ_UNREADABLE, SVN_ERR_AUTHZ_UNWRITABLE,
                                   SVN_ERR_AUTHZ_ROOT_UNREADABLE}))
        return SvnFailure::Forbidden;
    if (errorChainContains(error, {SVN_ERR_RA_SVN_NO_MECHANISMS}))
        return SvnFailure::InsecureAuthentication;
    if (errorChainContains(error, {SVN_ERR_RA_DAV_RELOCATED, SVN_ERR_RA_SESSION_URL_MISMATCH}))
        return SvnFailure::Redirected;
    if (errorChainContains(error, {SVN_ERR_RA_DAV_PATH_NOT_FOUND, SVN_ERR_FS_NOT_FOUND,
                                   SVN_ERR_RA_SVN_REPOS_NOT_FOUND, SVN_ERR_RA_ILLEGAL_URL,
                                   SVN_ERR_RA_DAV_OPTIONS_REQ_FAILED,
                                   SVN_ERR_RA_DAV_METHOD_NOT_ALLOWED}) ||
        isNoSuchFile(error))
        return SvnFailure::NotFound;
    return SvnFailure::Other;
}

/// Joins the messages of a libsvn error chain into one line, omitting duplicates.
QString svnErrorText(const svn_error_t *error)
{
    QStringList errorMessages;
    for (; error != nullptr; error = error->child) {
        char buffer[256];
        const QString errorMessage = QString::fromUtf8(
            error->message != nullptr ? error->message
                                      : svn_strerror(error->apr_err, buffer, sizeof buffer));
        if (!errorMessages.contains(errorMessage))
            errorMessages.append(errorMessage);
    }
    return errorMessages.join(": "_L1);
}

} // namespace

SvnSession::SvnSession(ProbeRun &run, SvnTarget target, SvnAuthState authState, QString folder)
    : m_run(run),
      m_target(std::move(target)),
      m_checkoutFolder(std::move(folder)),
      m_tunnel(run, m_target),
      m_authState(std::move(authState))
{
    initializeSvnLibraries();
    m_pool = svn_pool_create(nullptr);
}

SvnSession::~SvnSession()
{
    svn_pool_destroy(m_pool);
}

/// Returns true if the current libsvn operation has run out of time. Always returns false while a
/// commit is being aborted, so that no stale transaction is left on the server.
bool SvnSession::isTimeUp() const
{
    switch (m_phase.load()) {
    case Phase::Reading:
        return m_run.remainingMs() == 0;
    case Phase::Committing:
        return m_run.remainingMs() <=
               std::min<qint64>(kCommitAbortTimeoutMs, m_run.budget().count() / 4);
    case Phase::Aborting:
        break;
    }
    return false;
}

/// Returns true if `error` is null. Otherwise records the failure and its text, frees `error` and
/// returns false.
bool SvnSession::checkSvnResult(svn_error_t *error)
{
    if (error == nullptr)
        return true;
    m_errorText = svnErrorText(error);
    if (m_run.isCancelled())
        m_failure = SvnFailure::Cancelled;
    else if (isTimeUp() || m_run.remainingMs() == 0)
        m_failure = SvnFailure::TimedOut;
    else if (m_authState.untrustedCertificate)
        m_failure = SvnFailure::UntrustedCertificate;
    else if (m_authState.wasPasswordRejected)
        m_failure = SvnFailure::WrongPassword;
    else if (m_authState.wereCredentialsRequested && m_authState.user.isEmpty())
        m_failure = SvnFailure::UserRequired;
    else
        m_failure = classifySvnError(error);
    svn_error_clear(error);
    return false;
}

/// Returns an in-memory libsvn configuration, so that the files in ~/.subversion are not read.
apr_hash_t *SvnSession::createConfiguration(bool forbidsBasicAuth)
{
    apr_hash_t *configByCategory = apr_hash_make(m_pool);
    for (const char *name : {SVN_CONFIG_CATEGORY_CONFIG, SVN_CONFIG_CATEGORY_SERVERS}) {
        svn_config_t *categoryConfig = nullptr;
        svn_error_clear(svn_config_create2(&categoryConfig, FALSE, FALSE, m_pool));
        svn_hash_sets(configByCategory, name, categoryConfig);
    }
    auto *servers =
        static_cast<svn_config_t *>(svn_hash_gets(configByCategory, SVN_CONFIG_CATEGORY_SERVERS));
    const auto setServerOption = [servers](const char *option, const QByteArray &value) {
        svn_config_set(servers, SVN_CONFIG_SECTION_GLOBAL, option, value.constData());
    };
    setServerOption(SVN_CONFIG_OPTION_HTTP_AUTH_TYPES,
                    forbidsBasicAuth ? "digest" : "basic;digest");
    setServerOption(SVN_CONFIG_OPTION_STORE_AUTH_CREDS, "no");
    setServerOption(SVN_CONFIG_OPTION_STORE_PASSWORDS, "no");
    setServerOption(SVN_CONFIG_OPTION_HTTP_TIMEOUT,
                    QByteArray::number(qint64(m_run.budget().count()) / 1000 + 1));
    if (m_relay) {
        setServerOption(SVN_CONFIG_OPTION_HTTP_PROXY_HOST, "127.0.0.1");
        setServerOption(SVN_CONFIG_OPTION_HTTP_PROXY_PORT, QByteArray::number(m_relay->port()));
    }
    return configByCategory;
}

svn_ra_callbacks2_t *SvnSession::callbacks()
{
    svn_ra_callbacks2_t *callbacks = nullptr;
    svn_error_clear(svn_ra_create_callbacks(&callbacks, m_pool));
    callbacks->auth_baton = openSvnAuth(m_authState, m_pool);
    callbacks->cancel_func = [](void *baton) -> svn_error_t * {
        return static_cast<SvnSession *>(baton)->isTimeUp()
                   ? svn_error_create(SVN_ERR_CANCELLED, nullptr, nullptr)
                   : SVN_NO_ERROR;
    };
    if (m_target.scheme == "svn"_L1)
        m_tunnel.registerCallbacks(*callbacks);
    return callbacks;
}

/// Moves the session URL up the folder tree until it points to an existing folder. Records the
/// missing folders in `repository`.
bool SvnSession::moveToExistingParentFolder(SvnRepository &repository)
{
    const auto revision = svn_revnum_t(repository.revision);
    while (true) {
        svn_node_kind_t kind = svn_node_none;
        const char *url = nullptr;
        const char *root = nullptr;
        if (!checkSvnResult(svn_ra_check_path(m_session, "", revision, &kind, m_pool)) ||
            !checkSvnResult(svn_ra_get_session_url(m_session, &url, m_pool)) ||
            !checkSvnResult(svn_ra_get_repos_root2(m_session, &root, m_pool)))
            return false;
        if (kind == svn_node_dir)
            return true;
        if (kind != svn_node_none || qstrcmp(url, root) == 0) {
            m_failure = SvnFailure::NotFound;
            return false;
        }
        repository.missingCheckoutFolders.prepend(
            QString::fromUtf8(svn_path_uri_decode(svn_uri_basename(url, m_pool), m_pool)));
        if (!checkSvnResult(svn_ra_reparent(m_session, svn_uri_dirname(url, m_pool), m_pool)))
            return false;
    }
}

/// Creates the missing folders and sets a Subversion property, in order to test write access. The
/// transaction is never committed.
///
/// The property is needed because an HTTP server checks write access only for folders that change.
/// Over HTTP, the property is also set on the existing parent folder. DAS uses an older HTTP
/// protocol, in which creating a folder needs write access to the parent.
svn_error_t *SvnSession::makeTestCommitChanges(const svn_delta_editor_t &editor, void *editBaton,
                                               const SvnRepository &repository)
{
    const svn_string_t *value = svn_string_create("das-setup", m_pool);
    QList<void *> openFolderHandles{nullptr};
    SVN_ERR(editor.open_root(editBaton, svn_revnum_t(repository.revision), m_pool,
                             &openFolderHandles.last()));
    if (m_target.scheme != "svn"_L1 || repository.missingCheckoutFolders.isEmpty())
        SVN_ERR(editor.change_dir_prop(openFolderHandles.last(), "das-setup:test", value, m_pool));
    QByteArray path;
    for (const QString &name : repository.missingCheckoutFolders) {
        path += (path.isEmpty() ? "" : "/") + name.toUtf8();
        void *newFolderBaton = nullptr;
        SVN_ERR(editor.add_directory(path.constData(), openFolderHandles.last(), nullptr,
                                     SVN_INVALID_REVNUM, m_pool, &newFolderBaton));
        openFolderHandles.append(newFolderBaton);
    }
    if (!repository.missingCheckoutFolders.isEmpty())
        SVN_ERR(editor.change_dir_prop(openFolderHandles.last(), "das-setup:test", value, m_pool));
    while (!openFolderHandles.isEmpty())
        SVN_ERR(editor.close_directory(openFolderHandles.takeLast(), m_pool));
    return SVN_NO_ERROR;
}

bool SvnSession::open(const QString &address, bool forbidsBasicAuth)
{
    const bool isHttp = m_target.scheme != "svn"_L1;
    if (isHttp) {
        m_relay = startSvnRelay(address, m_target.port);
        m_watchdog.emplace(m_run, [this] {
            const bool mustAbortTestCommit = m_phase != Phase::Reading;
            m_relay->close(
                std::chrono::milliseconds(mustAbortTestCommit ? kCommitAbortTimeoutMs : 0));
        });
    }
    const QString folderSuffix = m_checkoutFolder.isEmpty() ? QString() : u'/' + m_checkoutFolder;
    const QByteArray url = ((isHttp ? m_target.url : m_tunnel.url()) + folderSuffix).toUtf8();
    const char *canonicalUrl = nullptr;
    const char *redirectUrl = nullptr;
    const LoggedTask task(
        lcServices(),
        u"open a session of Subversion at %1, port %2"_s.arg(address).arg(m_target.port));
    const bool isOpen = checkSvnResult(svn_uri_canonicalize_safe(
                            &canonicalUrl, nullptr, url.constData(), m_pool, m_pool)) &&
                        checkSvnResult(svn_ra_open5(&m_session, &redirectUrl, nullptr, canonicalUrl,
                                                    nullptr, callbacks(), this,
                                                    createConfiguration(forbidsBasicAuth), m_pool));
    task.logResult(isOpen ? u"opened"_s : m_run.redacted(m_errorText));
    if (!isOpen)
        return false;
    if (redirectUrl == nullptr)
        return true;
    m_failure = SvnFailure::Redirected;
    m_errorText = QString::fromUtf8(redirectUrl);
    if (m_errorText.endsWith(folderSuffix))
        m_errorText.chop(folderSuffix.size());
    return false;
}

bool SvnSession::readRepositoryInfo(SvnRepository &repository)
{
    const char *root = nullptr;
    const char *uuid = nullptr;
    svn_revnum_t revision = SVN_INVALID_REVNUM;
    if (!checkSvnResult(svn_ra_get_repos_root2(m_session, &root, m_pool)) ||
        !checkSvnResult(svn_ra_get_uuid2(m_session, &uuid, m_pool)) ||
        !checkSvnResult(svn_ra_get_latest_revnum(m_session, &revision, m_pool)))
        return false;
    repository.root = QString::fromUtf8(root);
    if (m_target.scheme == "svn"_L1)
        repository.root.replace(0, repository.root.indexOf(u':'), m_target.scheme);
    repository.uuid = QString::fromUtf8(uuid);
    repository.revision = revision;
    return moveToExistingParentFolder(repository);
}

bool SvnSession::listCheckoutFolder(SvnRepository &repository)
{
    apr_hash_t *folderEntries = nullptr;
    if (!checkSvnResult(svn_ra_get_dir2(m_session, &folderEntries, nullptr, nullptr, "",
                                        svn_revnum_t(repository.revision), SVN_DIRENT_KIND,
                                        m_pool)))
        return false;
    repository.checkoutFolderHasFiles =
        repository.missingCheckoutFolders.isEmpty() && apr_hash_count(folderEntries) > 0;
    return true;
}

bool SvnSession::tryCommit(const SvnRepository &repository)
{
    const svn_delta_editor_t *editor = nullptr;
    void *editBaton = nullptr;
    apr_hash_t *revisionProperties = apr_hash_make(m_pool);
    svn_hash_sets(revisionProperties, SVN_PROP_REVISION_LOG,
                  svn_string_create("das-setup: connection test, never committed", m_pool));
    const auto onCommitted = [](const svn_commit_info_t *, void *, apr_pool_t *) -> svn_error_t * {
        return SVN_NO_ERROR;
    };
    m_phase = Phase::Committing;
    bool isCommitAllowed =
        checkSvnResult(svn_ra_get_commit_editor3(m_session, &editor, &editBaton, revisionProperties,
                                                 onCommitted, nullptr, nullptr, FALSE, m_pool)) &&
        checkSvnResult(makeTestCommitChanges(*editor, editBaton, repository));
    m_phase = Phase::Aborting;
    if (editor != nullptr) {
        svn_error_t *const error = editor->abort_edit(editBaton, m_pool);
        // svnserve delays its "access denied" error until the commit is aborted. An error from
        // abort_edit() therefore means that the user may not commit.
        if (isCommitAllowed)
            isCommitAllowed = checkSvnResult(error);
        else
            svn_error_clear(error);
    }
    m_phase = Phase::Reading;
    return isCommitAllowed;
}

QString SvnSession::queryMinimumServerVersion()
{
    static const QList<std::pair<const char *, QString>> versionByCapability{
        {SVN_RA_CAPABILITY_LIST, u"1.10"_s},
        {SVN_RA_CAPABILITY_INHERITED_PROPS, u"1.8"_s},
        {SVN_RA_CAPABILITY_ATOMIC_REVPROPS, u"1.7"_s},
        {SVN_RA_CAPABILITY_MERGEINFO, u"1.5"_s}};
    for (const auto &[capability, version] : versionByCapability) {
        svn_boolean_t serverHasCapability = FALSE;
        if (!checkSvnResult(
                svn_ra_has_capability(m_session, &serverHasCapability, capability, m_pool)))
            return {};
        if (serverHasCapability != FALSE)
            return version;
    }
    return u"1.0"_s;
}

} // namespace das
