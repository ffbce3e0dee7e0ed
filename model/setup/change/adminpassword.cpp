#include "setup/change/adminpassword.h"

#include "base/plan/secrets.h"
#include "base/support/text.h"

#include <QRegularExpression>
#include <QUrl>

namespace das {

namespace {

/// Returns true if a client in the server signs in to localhost as the administrator. The
/// arguments are the IDs of the client's settings.
bool signsInAsAdministrator(PackFiles &files, const QString &urlId, const QString &userId,
                            const QString &passwordId)
{
    return files.value(passwordId).exists &&
           files.value(userId).text == files.value(u"admin.name"_s).text &&
           QUrl(files.value(urlId).text.trimmed()).host() == "localhost"_L1;
}

} // namespace

AdministratorInfo readAdministrator(PackFiles &files, const ProductProfile &profile,
                                    const ClusterPlan &plan)
{
    // A node of an existing cluster must keep its administrator's password. A node counts as
    // existing if its user-mgt.xml differs from the product's original. If the plan has no product
    // zip, as after an import, a difference in any configuration file is enough.
    const QStringList editedFiles = files.editedFiles();
    const bool isPartOfExistingCluster =
        plan.source.isEmpty() ? !editedFiles.isEmpty()
                              : editedFiles.contains(profile.configuration + u"/user-mgt.xml"_s);
    return {.belongsToExistingCluster = isPartOfExistingCluster,
            .isUsedByDataApi = signsInAsAdministrator(files, u"dataApiUrl"_s, u"dataApiUser"_s,
                                                      u"dataApi.password"_s),
            .isUsedByBpmnDashboards =
                signsInAsAdministrator(files, u"bpmn.url"_s, u"bpmn.user"_s, u"bpmn.password"_s)};
}

bool hasOwnAdminPassword(PackFiles &files)
{
    const ConfigValue password = files.value(u"admin.password"_s);
    return password.exists && password.text != "admin"_L1;
}

Result<> checkAdminPasswordFormat(const QString &password)
{
    // This pattern is the PasswordJavaRegEx setting of every product pack
    // (facts: registry, administrator).
    static const QRegularExpression passwordPattern(uR"(\A\S{5,30}\z)"_s);
    if (passwordPattern.match(password).hasMatch())
        return {};
    return fail(Text::tr("%1 must have 5 to 30 characters and no spaces; the server refuses to "
                         "sign in with any other password")
                    .arg(kAdminPasswordName));
}

QString adminPasswordChangeAdvice()
{
    return Text::tr("After the cluster's first start, the administrator's password in user-mgt.xml "
                    "has no effect. Change it in the management console too, under Configure, "
                    "Users and Roles, Change My Password");
}

} // namespace das
