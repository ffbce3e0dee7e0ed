#include "setup/services/databases/administrator.h"

#include "base/support/text.h"

#include <QCryptographicHash>

namespace das {

QString administratorQuery(const QString &quotedSchema)
{
    return u"SELECT UM_USER_PASSWORD, UM_SALT_VALUE FROM %1.UM_USER WHERE UM_USER_NAME = 'admin' AND UM_TENANT_ID = -1234"_s
        .arg(quotedSchema);
}

CheckResult withAdministrator(CheckResult result, const ProbeInput &input, const QStringList &row)
{
    if (row.isEmpty())
        return result;
    const QByteArray saltedPassword =
        (input.secrets.value(kAdminPasswordName) + row.value(1)).toUtf8();
    const bool isPasswordRight =
        QCryptographicHash::hash(saltedPassword, QCryptographicHash::Sha256).toBase64() ==
        row.first().toLatin1();
    result.facts.isAdminPasswordRight = isPasswordRight;
    result.summary +=
        u"; "_s + (isPasswordRight
                       ? Text::tr("the administrator exists, and has the password of this plan")
                       : Text::tr("the user database already has an administrator, so a new or "
                                  "generated password has no effect"));
    if (isPasswordRight || !input.plan.security.hasCustomAdminPassword)
        return result;
    if (result.status == State::Passed)
        result.status = State::Warning;
    result.hint += (result.hint.isEmpty() ? QString() : u". "_s) +
                   Text::tr("Enter the administrator's present password (admin.password), or use a "
                            "new user database");
    return result;
}

} // namespace das
