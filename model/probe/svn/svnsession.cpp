#include "probe/svn/svnsession.h"

#include "probe/svn/svntunnel.h"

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

/// Kept back for aborting a transaction over HTTP, where the server keeps one that nobody aborts.
constexpr int kAbortMs = 400;

/// libsvn's libraries, set up once for all threads and never taken down.
apr_pool_t *librariesPool()
{
    static apr_pool_t *const pool = [] {
        apr_initialize();
        apr_pool_t *created = svn_pool_create(nullptr);
        svn_error_clear(svn_ra_initialize(created));
        return created;
    }();
    return pool;
}

bool holdsOneOf(svn_error_t *error, std::initializer_list<apr_status_t> codes)
{
    return std::ranges::any_of(
        codes, [error](apr_status_t code) { return svn_error_find_cause(error, code) != nullptr; });
}

/// mod_dav_svn passes on that the folder of the repository is not there.
bool isNoSuchFile(const svn_error_t *error)
{
    while (error != nullptr && !APR_STATUS_IS_ENOENT(error->apr_err))
        error = error->child;
    return error != nullptr;
}

SvnFailure failureOf(svn_error_t *error)
{
    if (holdsOneOf(error,
                   {SVN_ERR_RA_DAV_FORBIDDEN, SVN_ERR_RA_NOT_AUTHORIZED, SVN_ERR_AUTHZ_UNREADABLE,
                    SVN_ERR_AUTHZ_UNWRITABLE, SVN_ERR_AUTHZ_ROOT_UNREADABLE}))
        return SvnFailure::Forbidden;
    if (holdsOneOf(error, {SVN_ERR_RA_SVN_NO_MECHANISMS}))
        return SvnFailure::Readable;
    if (holdsOneOf(error, {SVN_ERR_RA_DAV_RELOCATED, SVN_ERR_RA_SESSION_URL_MISMATCH}))
        return SvnFailure::Moved;
    if (holdsOneOf(error, {SVN_ERR_RA_DAV_PATH_NOT_FOUND, SVN_ERR_FS_NOT_FOUND,
                           SVN_ERR_RA_SVN_REPOS_NOT_FOUND, SVN_ERR_RA_ILLEGAL_URL,
                           SVN_ERR_RA_DAV_OPTIONS_REQ_FAILED, SVN_ERR_RA_DAV_METHOD_NOT_ALLOWED}) ||
        isNoSuchFile(error))
        return SvnFailure::NotFound;
    return SvnFailure::Other;
}

/// The chain of an error in one line, without what says the same twice.
QString textOf(const svn_error_t *error)
{
    QStringList parts;
    for (; error != nullptr; error = error->child) {
        char buffer[256];
        const QString part = QString::fromUtf8(
            error->message != nullptr ? error->message
                                      : svn_strerror(error->apr_err, buffer, sizeof buffer));
        if (!parts.contains(part))
            parts.append(part);
    }
    return parts.join(": "_L1);
}

} // namespace

SvnSession::SvnSession(ProbeRun &run, SvnTarget target, SvnSignIn signIn, QString folder)
    : m_run(run),
      m_target(std::move(target)),
      m_folder(std::move(folder)),
      m_tunnel(run, m_target),
      m_signIn(std::move(signIn))
{
    librariesPool();
    m_pool = svn_pool_create(nullptr);
}

SvnSession::~SvnSession()
{
    svn_pool_destroy(m_pool);
}

/// Whether libsvn is to give up.
bool SvnSession::isTimeUp() const
{
    switch (m_phase) {
    case Phase::Reading:
        return m_run.remainingMs() == 0;
    case Phase::Committing:
        return m_run.remainingMs() <= std::min<qint64>(kAbortMs, m_run.budget().count() / 4);
    case Phase::Aborting:
        break;
    }
    return false;
}

/// Whether all is well; if not, keeps why. Takes the error.
bool SvnSession::keep(svn_error_t *error)
{
    if (error == nullptr)
        return true;
    m_reason = textOf(error);
    if (m_run.isCancelled())
        m_failure = SvnFailure::Stopped;
    else if (isTimeUp() || m_run.remainingMs() == 0)
        m_failure = SvnFailure::TimeUp;
    else if (m_signIn.untrusted)
        m_failure = SvnFailure::Certificate;
    else if (m_signIn.wasRejected)
        m_failure = SvnFailure::WrongPassword;
    else if (m_signIn.wasAsked && m_signIn.user.isEmpty())
        m_failure = SvnFailure::NoUser;
    else
        m_failure = failureOf(error);
    svn_error_clear(error);
    return false;
}

/// Two files of options that nobody wrote: libsvn's own defaults and what is set here.
apr_hash_t *SvnSession::configuration(bool hidesPassword)
{
    apr_hash_t *files = apr_hash_make(m_pool);
    for (const char *name : {SVN_CONFIG_CATEGORY_CONFIG, SVN_CONFIG_CATEGORY_SERVERS}) {
        svn_config_t *file = nullptr;
        svn_error_clear(svn_config_create2(&file, FALSE, FALSE, m_pool));
        svn_hash_sets(files, name, file);
    }
    auto *servers = static_cast<svn_config_t *>(svn_hash_gets(files, SVN_CONFIG_CATEGORY_SERVERS));
    const auto set = [servers](const char *option, const QByteArray &value) {
        svn_config_set(servers, SVN_CONFIG_SECTION_GLOBAL, option, value.constData());
    };
    set(SVN_CONFIG_OPTION_HTTP_AUTH_TYPES, hidesPassword ? "digest" : "basic;digest");
    set(SVN_CONFIG_OPTION_STORE_AUTH_CREDS, "no");
    set(SVN_CONFIG_OPTION_STORE_PASSWORDS, "no");
    set(SVN_CONFIG_OPTION_HTTP_TIMEOUT,
        QByteArray::number(qint64(m_run.budget().count()) / 1000 + 1));
    if (m_relay) {
        set(SVN_CONFIG_OPTION_HTTP_PROXY_HOST, "127.0.0.1");
        set(SVN_CONFIG_OPTION_HTTP_PROXY_PORT, QByteArray::number(m_relay->port()));
    }
    return files;
}

svn_ra_callbacks2_t *SvnSession::callbacks()
{
    svn_ra_callbacks2_t *callbacks = nullptr;
    svn_error_clear(svn_ra_create_callbacks(&callbacks, m_pool));
    callbacks->auth_baton = openSvnAuth(m_signIn, m_pool);
    callbacks->cancel_func = [](void *baton) -> svn_error_t * {
        return static_cast<SvnSession *>(baton)->isTimeUp()
                   ? svn_error_create(SVN_ERR_CANCELLED, nullptr, nullptr)
                   : SVN_NO_ERROR;
    };
    if (m_target.scheme == "svn"_L1)
        m_tunnel.install(*callbacks);
    return callbacks;
}

/// Goes up to the first folder that is there; what is missing on the way is noted.
bool SvnSession::climb(SvnRepository &repository)
{
    const auto revision = svn_revnum_t(repository.revision);
    while (true) {
        svn_node_kind_t kind = svn_node_none;
        const char *url = nullptr;
        const char *root = nullptr;
        if (!keep(svn_ra_check_path(m_session, "", revision, &kind, m_pool)) ||
            !keep(svn_ra_get_session_url(m_session, &url, m_pool)) ||
            !keep(svn_ra_get_repos_root2(m_session, &root, m_pool)))
            return false;
        if (kind == svn_node_dir)
            return true;
        if (kind != svn_node_none || qstrcmp(url, root) == 0) {
            m_failure = SvnFailure::NotFound;
            return false;
        }
        repository.missing.prepend(
            QString::fromUtf8(svn_path_uri_decode(svn_uri_basename(url, m_pool), m_pool)));
        if (!keep(svn_ra_reparent(m_session, svn_uri_dirname(url, m_pool), m_pool)))
            return false;
    }
}

/// Makes the folders that the committing node would, and gives the last one a property. Over HTTP
/// only a property asks whether the user may write there: a transaction may be opened by everybody
/// who may write anywhere. The products' client speaks the older protocol, in which making a folder
/// over HTTP is a change of the one that it is made in.
svn_error_t *SvnSession::changeSomething(const svn_delta_editor_t &editor, void *edit,
                                         const SvnRepository &repository)
{
    const svn_string_t *value = svn_string_create("das-setup", m_pool);
    QList<void *> folders{nullptr};
    SVN_ERR(editor.open_root(edit, svn_revnum_t(repository.revision), m_pool, &folders.last()));
    if (m_target.scheme != "svn"_L1 || repository.missing.isEmpty())
        SVN_ERR(editor.change_dir_prop(folders.last(), "das-setup:test", value, m_pool));
    QByteArray path;
    for (const QString &name : repository.missing) {
        path += (path.isEmpty() ? "" : "/") + name.toUtf8();
        void *made = nullptr;
        SVN_ERR(editor.add_directory(path.constData(), folders.last(), nullptr, SVN_INVALID_REVNUM,
                                     m_pool, &made));
        folders.append(made);
    }
    if (!repository.missing.isEmpty())
        SVN_ERR(editor.change_dir_prop(folders.last(), "das-setup:test", value, m_pool));
    while (!folders.isEmpty())
        SVN_ERR(editor.close_directory(folders.takeLast(), m_pool));
    return SVN_NO_ERROR;
}

bool SvnSession::open(const QString &address, bool hidesPassword)
{
    const bool isHttp = m_target.scheme != "svn"_L1;
    if (isHttp) {
        m_relay = svnRelay(address, m_target.port);
        m_watchdog.emplace(m_run, [this] {
            const bool mayAbort = m_phase != Phase::Reading;
            m_relay->close(std::chrono::milliseconds(mayAbort ? kAbortMs : 0));
        });
    }
    const QString below = m_folder.isEmpty() ? QString() : u'/' + m_folder;
    const QByteArray url = ((isHttp ? m_target.url : m_tunnel.url()) + below).toUtf8();
    const char *canonical = nullptr;
    const char *corrected = nullptr;
    if (!keep(svn_uri_canonicalize_safe(&canonical, nullptr, url.constData(), m_pool, m_pool)) ||
        !keep(svn_ra_open5(&m_session, &corrected, nullptr, canonical, nullptr, callbacks(), this,
                           configuration(hidesPassword), m_pool)))
        return false;
    if (corrected == nullptr)
        return true;
    m_failure = SvnFailure::Moved;
    m_reason = QString::fromUtf8(corrected);
    if (m_reason.endsWith(below))
        m_reason.chop(below.size());
    return false;
}

bool SvnSession::look(SvnRepository &repository)
{
    const char *root = nullptr;
    const char *uuid = nullptr;
    svn_revnum_t revision = SVN_INVALID_REVNUM;
    if (!keep(svn_ra_get_repos_root2(m_session, &root, m_pool)) ||
        !keep(svn_ra_get_uuid2(m_session, &uuid, m_pool)) ||
        !keep(svn_ra_get_latest_revnum(m_session, &revision, m_pool)))
        return false;
    repository.root = QString::fromUtf8(root);
    if (m_target.scheme == "svn"_L1)
        repository.root.replace(0, repository.root.indexOf(u':'), m_target.scheme);
    repository.uuid = QString::fromUtf8(uuid);
    repository.revision = revision;
    return climb(repository);
}

bool SvnSession::read(SvnRepository &repository)
{
    apr_hash_t *entries = nullptr;
    if (!keep(svn_ra_get_dir2(m_session, &entries, nullptr, nullptr, "",
                              svn_revnum_t(repository.revision), SVN_DIRENT_KIND, m_pool)))
        return false;
    repository.isFilled = repository.missing.isEmpty() && apr_hash_count(entries) > 0;
    return true;
}

bool SvnSession::tryCommit(const SvnRepository &repository)
{
    const svn_delta_editor_t *editor = nullptr;
    void *edit = nullptr;
    apr_hash_t *properties = apr_hash_make(m_pool);
    svn_hash_sets(properties, SVN_PROP_REVISION_LOG,
                  svn_string_create("das-setup: connection test, never committed", m_pool));
    const auto committed = [](const svn_commit_info_t *, void *, apr_pool_t *) -> svn_error_t * {
        return SVN_NO_ERROR;
    };
    m_phase = Phase::Committing;
    bool isAllowed = keep(svn_ra_get_commit_editor3(m_session, &editor, &edit, properties,
                                                    committed, nullptr, nullptr, FALSE, m_pool)) &&
                     keep(changeSomething(*editor, edit, repository));
    m_phase = Phase::Aborting;
    if (editor != nullptr) {
        svn_error_t *const error = editor->abort_edit(edit, m_pool);
        // svnserve answers the edit as a whole, and only now.
        if (isAllowed)
            isAllowed = keep(error);
        else
            svn_error_clear(error);
    }
    m_phase = Phase::Reading;
    return isAllowed;
}

QString SvnSession::oldestVersion()
{
    static const QList<std::pair<const char *, QString>> marks{
        {SVN_RA_CAPABILITY_LIST, u"1.10"_s},
        {SVN_RA_CAPABILITY_INHERITED_PROPS, u"1.8"_s},
        {SVN_RA_CAPABILITY_ATOMIC_REVPROPS, u"1.7"_s},
        {SVN_RA_CAPABILITY_MERGEINFO, u"1.5"_s}};
    for (const auto &[capability, version] : marks) {
        svn_boolean_t has = FALSE;
        if (!keep(svn_ra_has_capability(m_session, &has, capability, m_pool)))
            return {};
        if (has != FALSE)
            return version;
    }
    return u"1.0"_s;
}

} // namespace das
