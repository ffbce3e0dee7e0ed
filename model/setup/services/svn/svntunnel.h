#pragma once

#include "setup/services/probesocket.h"
#include "setup/services/relay.h"
#include "setup/services/svn/svnurl.h"

#include <QString>

#include <svn_ra.h>

#include <memory>
#include <vector>

namespace das {

/// Routes libsvn's svn:// traffic through our own socket, because libsvn's socket has no timeout.
///
/// This uses the same libsvn tunnel mechanism as svn+ssh://, with the custom scheme svn+das://.
class SvnTunnel {
public:
    SvnTunnel(ProbeRun &run, SvnTarget target);
    ~SvnTunnel();
    Q_DISABLE_COPY_MOVE(SvnTunnel)

    /// Returns the repository URL with the scheme svn+das://, which makes libsvn use the tunnel.
    QString url() const;
    /// Registers this tunnel in `callbacks`. This object must outlive the libsvn session.
    void registerCallbacks(svn_ra_callbacks2_t &callbacks);

private:
    static svn_error_t *open(svn_stream_t **request, svn_stream_t **response,
                             svn_ra_close_tunnel_func_t *close, void **closeBaton, void *tunnel,
                             const char *name, const char *user, const char *host, int port,
                             svn_cancel_func_t cancel, void *cancelBaton, apr_pool_t *pool);

    struct Connection;

    ProbeRun &m_run;
    SvnTarget m_target;
    std::vector<std::unique_ptr<Connection>> m_connections;
};

/// Starts a local HTTP proxy that forwards libsvn's requests to the given IP address. The URL can
/// thus keep its host name, which is needed for certificate checks and virtual hosts.
std::unique_ptr<Relay> startSvnRelay(const QString &address, int port);

} // namespace das
