#include "operate/ssh/ssherrors.h"

#include "base/support/text.h"
#include "setup/script/scriptcall.h"

#include <QRegularExpression>

namespace das {

namespace {

struct KnownSshError {
    QString pattern; ///< A regular expression that is matched without regard to case.
    TransportError refusal;
};

QList<KnownSshError> knownSudoErrors(const QString &user)
{
    using enum TransportError::Kind;
    return {
        {u"must have a tty to run sudo"_s,
         {NeedsTerminal, Text::tr("The host allows sudo only in a terminal"),
          Text::tr("Remove the option requiretty from the host's sudoers file")}},
        {u"das-setup: /var/tmp is full"_s,
         {NoTemporarySpace,
          Text::tr("The folder /var/tmp of the host is too small for the files that are sent"),
          Text::tr("Free some space there, or remove the option requiretty from the host's sudoers "
                   "file")}},
        {u"sudo: (command )?not found"_s,
         {Other, Text::tr("The host has no sudo"),
          Text::tr("Install sudo, or sign in as root or as the owner of the installation folder")}},
        {u"is not in the sudoers file|is not allowed to run sudo|may not run sudo"_s,
         {AccessDenied, Text::tr("The host does not allow %1 to use sudo").arg(user),
          Text::tr("Add the user to the sudoers file, or sign in as root or as the owner of the "
                   "installation folder")}},
        {u"is not allowed to execute|sudo: may not become root"_s,
         {AccessDenied, Text::tr("The host's sudo does not allow %1 to become root").arg(user),
          Text::tr("Allow the user to run commands as root, or sign in as the owner of the "
                   "installation folder")}},
        {u"incorrect sudo password|incorrect password attempt|Sorry, try again|"
         "sudo(-rs)?: Authentication failed"_s,
         {AccessDenied, Text::tr("The password for sudo is wrong"),
          Text::tr("Try again, and enter the password of %1").arg(user)}},
        {u"missing sudo password|sudo: a password is required|"
         "sudo(-rs)?: interactive authentication is required"_s,
         {NeedsSudoPassword, Text::tr("The host requires a password for sudo"),
          Text::tr("Enter the password, or supply it as the secret ssh.password")}},
    };
}

QList<KnownSshError> knownSignInErrors(const QString &user)
{
    using enum TransportError::Kind;
    const QString accessDeniedMessage = Text::tr("Access denied for %1").arg(user);
    return {
        {u"host identification has changed|keys of different type are already known"_s,
         {Other, Text::tr("The host key has changed"),
          Text::tr("If the host was reinstalled, remove the old key with ssh-keygen -R. Otherwise, "
                   "someone may be intercepting the connection")}},
        {uR"(ssh_askpass: exec\(.*\): Permission denied)"_s,
         {Other, Text::tr("The temporary folder on this computer does not allow programs to run"),
          Text::tr("Set TMPDIR to a folder that is not mounted with noexec")}},
        {u"Host key verification failed"_s,
         {UnknownHostKey, Text::tr("The host key is not trusted yet"),
          Text::tr("Trust the host key, or run ssh once to add it to the known hosts")}},
        {u"no matching (host key type|key exchange method|cipher|MAC) found"_s,
         {Other, Text::tr("The host offers only old SSH algorithms"),
          Text::tr("Update its SSH server, or allow the algorithms in your SSH configuration, for "
                   "example with \"HostKeyAlgorithms +ssh-rsa\" and \"PubkeyAcceptedAlgorithms "
                   "+ssh-rsa\"")}},
        {uR"(Permission denied \([^)]*(password|keyboard-interactive))"_s,
         {NeedsSshPassword, accessDeniedMessage,
          Text::tr("Enter the correct SSH password, choose a key file, load a key with ssh-add, or "
                   "copy your key to the host with ssh-copy-id")}},
        {uR"(Permission denied \(|Too many authentication failures)"_s,
         {AccessDenied, accessDeniedMessage,
          Text::tr("Choose a key file, load a key with ssh-add, or copy your key to the host with "
                   "ssh-copy-id")}},
    };
}

QList<KnownSshError> knownNetworkErrors()
{
    using enum TransportError::Kind;
    const QString unreachableHostAdvice =
        Text::tr("Check the address, and make sure that the host is running "
                 "and that no firewall blocks SSH");
    return {
        {u"Could not resolve hostname"_s,
         {Unreachable, Text::tr("The host name is unknown"),
          Text::tr("Correct the name, or use the IP address")}},
        {u"Connection refused"_s,
         {Unreachable, Text::tr("The host refused the connection to the SSH port"),
          Text::tr("Start its SSH server, or set the SSH port in the plan or in your SSH "
                   "configuration")}},
        {u"(Connection|Operation) timed out"_s,
         {Unreachable, Text::tr("The connection to the host timed out"), unreachableHostAdvice}},
        {u"No route to host|Network is unreachable"_s,
         {Unreachable, Text::tr("The network has no route to the host"), unreachableHostAdvice}},
        {u"Stdio forwarding request failed"_s,
         {Unreachable, Text::tr("The jump host could not connect to the SSH port of this host"),
          unreachableHostAdvice}},
        {uR"((kex|ssh)_exchange_identification|Connection (closed|reset) by \S+ port)"_s,
         {Unreachable, Text::tr("The host closed the connection before the sign-in"),
          Text::tr(
              "It may be blocking this computer after failed sign-ins: wait a few minutes, and "
              "try again. Otherwise, check its SSH server and its firewall")}},
        {u"Timeout, server .*not responding|closed by remote host|Connection reset|"
         "(client_loop|packet_write_wait|mux_client\\w*): .*Broken pipe|"
         "Shared connection to .* closed"_s,
         {ConnectionLost, Text::tr("The connection to the host was lost"), unreachableHostAdvice}},
    };
}

} // namespace

TransportError explainSshError(const QString &errorOutput, const QString &user)
{
    // Take the user name from ssh's error message if it has one. Access may have been denied by a
    // jump host, where the user name can differ from the one on the target host.
    static const QRegularExpression deniedUserPattern(
        uR"(([\w.@\\-]{1,64})@\S+: Permission denied \()"_s);
    QString name = deniedUserPattern.match(errorOutput).captured(1);
    if (name.isEmpty())
        name = user.isEmpty() ? Text::tr("the SSH user") : user;
    const QList<KnownSshError> knownErrors =
        knownSudoErrors(name) + knownSignInErrors(name) + knownNetworkErrors();
    for (const KnownSshError &known : knownErrors) {
        if (!errorOutput.contains(
                QRegularExpression(known.pattern, QRegularExpression::CaseInsensitiveOption)))
            continue;
        TransportError refusal = known.refusal;
        if (user.isEmpty() && errorOutput.contains(deniedUserPattern))
            refusal.remedy = Text::tr("Enter the SSH user, which is empty. If %1 is the right "
                                      "user: %2")
                                 .arg(name, refusal.remedy);
        return refusal;
    }
    QString line = lastErrorLine(errorOutput);
    if (line.endsWith(u'.') && !line.endsWith("..."_L1))
        line.chop(1);
    return {.cause =
                line.isEmpty() ? Text::tr("The SSH connection failed without a message") : line};
}

} // namespace das
