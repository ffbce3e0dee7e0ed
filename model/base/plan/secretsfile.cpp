#include "base/plan/secretsfile.h"

#include "base/plan/jsontree.h"
#include "base/support/fileio.h"
#include "base/support/text.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>

#include <algorithm>
#include <functional>

namespace das {

namespace {

constexpr QLatin1StringView kReplacedPasswordsKey{"replaced"};

/// Returns whether `key` is a valid name for a password in the secrets file, such as "svn.password"
/// or "connections.NAME.password".
bool isPasswordName(const QString &key)
{
    const bool isConnectionOrDatabaseKey =
        key.startsWith("connections."_L1) || key.startsWith("databases."_L1);
    return environmentVariableForPassword(key) != nullptr || key == kSshPasswordName ||
           (isConnectionOrDatabaseKey && key.endsWith(".password"_L1) && key.count(u'.') >= 2);
}

void appendReplacedPassword(QJsonObject &file, const QString &name, const QString &password)
{
    QJsonArray replaced = file.value(kReplacedPasswordsKey).toArray();
    replaced.append(QJsonObject{{u"date"_s, QDateTime::currentDateTimeUtc().toString(Qt::ISODate)},
                                {u"name"_s, name},
                                {u"password"_s, password}});
    file.insert(kReplacedPasswordsKey, replaced);
}

/// Applies `edit` to the contents of the secrets file next to `planFile`. `name` is the password
/// that the edit concerns.
Result<> editSecretsFileOfPlan(const QString &planFile, const QString &name,
                               const std::function<void(QJsonObject &)> &edit)
{
    if (!QFileInfo(planFile).isFile())
        return fail(Text::tr("is not a regular file, so %1 cannot be saved beside it").arg(name),
                    planFile);
    const QString path = secretsFilePathForPlan(planFile);
    return readSecretsFileOfPlan(planFile)
        .and_then([&path](const Secrets & /*secrets*/) {
            return QFileInfo::exists(path) ? readFile(path) : Result<QByteArray>("{}");
        })
        .and_then([&path](const QByteArray &bytes) { return parseJson(bytes, path); })
        .and_then([&](const JsonNode &json) {
            QJsonObject file = json.toJsonValue().toObject();
            edit(file);
            return writeFile(path, QJsonDocument(file).toJson(), kPrivateFileMode);
        });
}

} // namespace

Result<Secrets> readSecretsFile(const QString &path)
{
    const Result<QByteArray> bytes = readFile(path);
    if (!bytes)
        return std::unexpected(bytes.error());
    constexpr QFileDevice::Permissions kGroupAndOtherAccess =
        QFileDevice::ReadGroup | QFileDevice::WriteGroup | QFileDevice::ReadOther |
        QFileDevice::WriteOther;
    if (QFileInfo(path).permissions() & kGroupAndOtherAccess)
        return fail(Text::tr("other users can access this file; run chmod 600 on it"), path);
    const Result<JsonNode> secretsJson = parseJson(*bytes, path);
    if (!secretsJson)
        return std::unexpected(secretsJson.error());
    if (secretsJson->kind != JsonNode::Kind::Object)
        return fail(Text::tr("must be a JSON object: {...}"), path, secretsJson->line);
    Secrets secrets;
    for (const JsonMember &passwordEntry : secretsJson->members) {
        if (passwordEntry.key == kReplacedPasswordsKey &&
            passwordEntry.value.kind == JsonNode::Kind::Array)
            continue;
        if (!isPasswordName(passwordEntry.key))
            return fail(
                Text::tr("unknown key; use %1 and %2").arg(kDatabasePasswordName, kSvnPasswordName),
                path, passwordEntry.line);
        if (passwordEntry.value.kind != JsonNode::Kind::Text)
            return fail(Text::tr("%1: must be text in quotes").arg(passwordEntry.key), path,
                        passwordEntry.line);
        if (secrets.contains(passwordEntry.key))
            return fail(Text::tr("%1: duplicate key").arg(passwordEntry.key), path,
                        passwordEntry.line);
        secrets.insert(passwordEntry.key, passwordEntry.value.text);
    }
    return secrets;
}

QString generatePassword()
{
    // Characters that look alike are left out, because users may have to type the password.
    constexpr QLatin1StringView kPasswordAlphabet{
        "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789"};
    constexpr qsizetype kPasswordLength = 20;
    QString password;
    while (password.size() < kPasswordLength)
        password +=
            kPasswordAlphabet[QRandomGenerator::system()->bounded(int(kPasswordAlphabet.size()))];
    return password;
}

QStringList generatedPasswordNames(const ClusterPlan &plan)
{
    QStringList names;
    if (plan.security.hasCustomAdminPassword)
        names.append(kAdminPasswordName);
    if (!plan.security.keystore.isEmpty())
        names.append(kKeystorePasswordName);
    if (plan.security.hasClusterPassword)
        names.append(kClusterPasswordName);
    return names;
}

bool recordsPassword(const ClusterPlan &plan, const QString &name)
{
    return (name == kAdminPasswordName && plan.security.adminPasswordExists) ||
           (name == kClusterPasswordName && plan.security.clusterPasswordExists);
}

bool recordPasswords(ClusterPlan &plan, const QStringList &names)
{
    SecurityPlan &security = plan.security;
    const SecurityPlan before = security;
    security.adminPasswordExists |=
        security.hasCustomAdminPassword && names.contains(kAdminPasswordName);
    security.clusterPasswordExists |=
        security.hasClusterPassword && names.contains(kClusterPasswordName);
    return security != before;
}

QString secretsFilePathForPlan(const QString &planFile)
{
    const QFileInfo plan(planFile);
    return QDir::cleanPath(plan.dir().filePath(plan.completeBaseName() + u".secrets.json"_s));
}

Result<Secrets> readSecretsFileOfPlan(const QString &planFile)
{
    if (planFile.isEmpty() || !QFileInfo::exists(secretsFilePathForPlan(planFile)))
        return Secrets();
    return readSecretsFile(secretsFilePathForPlan(planFile));
}

Result<> saveSecretForPlan(const QString &planFile, const QString &name, const QString &password)
{
    return editSecretsFileOfPlan(planFile, name, [&](QJsonObject &file) {
        if (const QString previous = file.value(name).toString(password); previous != password)
            appendReplacedPassword(file, name, previous);
        file.insert(name, password);
    });
}

Result<> keepReplacedSecretForPlan(const QString &planFile, const QString &name,
                                   const QString &password)
{
    return editSecretsFileOfPlan(planFile, name, [&](QJsonObject &file) {
        const QJsonArray replaced = file.value(kReplacedPasswordsKey).toArray();
        if (std::none_of(replaced.begin(), replaced.end(), [&](const QJsonValue &entry) {
                return entry[u"name"_s] == name && entry[u"password"_s] == password;
            }))
            appendReplacedPassword(file, name, password);
    });
}

} // namespace das
