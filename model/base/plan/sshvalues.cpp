#include "base/plan/sshvalues.h"

#include "base/support/oneline.h"
#include "base/support/text.h"

#include <QRegularExpression>

namespace das {

QList<InvalidSshValue> findInvalidSshValues(const SshPlan &ssh, const QStringList &hosts)
{
    static const QString name = u"[A-Za-z0-9_][A-Za-z0-9._-]*"_s;
    static const QString ipv6Address = u"[0-9A-Fa-f]*:[0-9A-Fa-f:.]+"_s;
    static const QString jumpHost =
        uR"((?:%1@){0,2}(?:%1|\[%2\])(?::[0-9]+)?)"_s.arg(name, ipv6Address);
    // The users of a directory service have names such as user@domain or DOMAIN\user.
    static const QRegularExpression userPattern(uR"(\A%1(?:[@\\]%1)?\z)"_s.arg(name));
    static const QRegularExpression hostPattern(uR"(\A(?:%1|%2)\z)"_s.arg(name, ipv6Address));
    static const QRegularExpression jumpHostsPattern(uR"(\A%1(?:,%1)*\z)"_s.arg(jumpHost));
    // The path of a key includes folders that the user has named freely. Only ssh itself reads it.
    static const QRegularExpression pathPattern(uR"(\A[\p{L}\p{M}\p{N}\p{P}\p{S}\p{Zs}]+\z)"_s);

    QList<InvalidSshValue> invalidValues;
    const auto check = [&invalidValues](const QString &planKey, const QString &value,
                                        const QRegularExpression &pattern, const QString &remedy) {
        if (!value.isEmpty() && !pattern.match(value).hasMatch())
            invalidValues.append(
                {planKey, Text::tr("\"%1\" is not a valid name for SSH").arg(oneLine(value)),
                 remedy});
    };
    const QString userRemedy = Text::tr("Enter a user name of letters, digits, periods, "
                                        "underscores and hyphens, without a leading hyphen");
    check(u"ssh/user"_s, ssh.user, userPattern, userRemedy);
    check(u"ssh/keyFile"_s, ssh.keyFile, pathPattern,
          Text::tr("Choose a key file whose path has only printable characters"));
    check(u"ssh/jumpHost"_s, ssh.jumpHost, jumpHostsPattern,
          Text::tr("Enter the jump host as HOST or USER@HOST:PORT, with names of letters, digits, "
                   "periods, underscores and hyphens. Separate several jump hosts with commas"));
    check(u"ssh/owner"_s, ssh.owner, userPattern, userRemedy);
    for (const QString &host : hosts)
        check({}, host, hostPattern, Text::tr("Enter the IP address or the host name of the node"));
    return invalidValues;
}

} // namespace das
