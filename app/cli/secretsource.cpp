#include "cli/secretsource.h"

#include "change/computechanges.h"
#include "keyring/keyring.h"
#include "keyring/keyringkeys.h"
#include "plan/databases.h"
#include "plan/jsontree.h"
#include "plan/secrets.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QEventLoop>
#include <QFileInfo>
#include <QTimer>

#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <iostream>
#include <string>

namespace das {

using namespace std::chrono_literals;

namespace {

/// Turns off the terminal's echo for the lifetime of the object.
class TerminalEchoBlocker {
public:
    TerminalEchoBlocker()
    {
        m_isStdinTerminal = tcgetattr(STDIN_FILENO, &m_originalTerminalSettings) == 0;
        termios noEchoSettings = m_originalTerminalSettings;
        noEchoSettings.c_lflag &= ~tcflag_t(ECHO);
        if (m_isStdinTerminal)
            tcsetattr(STDIN_FILENO, TCSAFLUSH, &noEchoSettings);
    }
    ~TerminalEchoBlocker()
    {
        if (m_isStdinTerminal)
            tcsetattr(STDIN_FILENO, TCSAFLUSH, &m_originalTerminalSettings);
    }
    Q_DISABLE_COPY_MOVE(TerminalEchoBlocker)

private:
    termios m_originalTerminalSettings{};
    bool m_isStdinTerminal = false;
};

/// Returns whether the password `name` is only used to sign in. Such a password is optional, is
/// asked for only when a server requires it, and must never reach a configuration file.
bool isSignInPassword(const QString &name)
{
    return name == kSshPasswordName || name == kAdminPasswordName;
}

/// Returns whether `key` is a valid name for a password in the secrets file, such as "svn.password"
/// or "connections.NAME.password".
bool isPasswordName(const QString &key)
{
    const bool hasPasswordKeyPrefix =
        key.startsWith("connections."_L1) || key.startsWith("databases."_L1);
    return key == kDatabasePasswordName || key == kSvnPasswordName || isSignInPassword(key) ||
           (hasPasswordKeyPrefix && key.endsWith(".password"_L1) && key.count(u'.') >= 2);
}

Result<> readSecretsFile(const QString &path, Secrets &secrets)
{
    const Result<QByteArray> bytes = readFile(path);
    if (!bytes)
        return tl::unexpected(bytes.error());
    constexpr QFileDevice::Permissions kGroupAndOtherAccess =
        QFileDevice::ReadGroup | QFileDevice::WriteGroup | QFileDevice::ReadOther |
        QFileDevice::WriteOther;
    if (QFileInfo(path).permissions() & kGroupAndOtherAccess)
        return fail(Text::tr("other users can access this file; run chmod 600 on it"), path);
    const Result<JsonNode> secretsJson = parseJson(*bytes, path);
    if (!secretsJson)
        return tl::unexpected(secretsJson.error());
    if (secretsJson->kind != JsonNode::Kind::Object)
        return fail(Text::tr("must be a JSON object: {...}"), path, secretsJson->line);
    for (const JsonMember &passwordEntry : secretsJson->members) {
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
    return {};
}

/// Reads the passwords that are still missing from the keyring and adds them to `secrets`. All
/// requests are sent together, so that a locked keyring prompts the user only once.
void readFromKeyring(const QStringList &names, const ClusterPlan &plan,
                     const CommandContext &context, Secrets &secrets)
{
    QEventLoop loop;
    int pendingKeyringReadCount = 0;
    for (const QString &name : names) {
        const QString key = keyringKey(plan, name);
        if (secrets.contains(name) || key.isEmpty())
            continue;
        ++pendingKeyringReadCount;
        context.streams.keyring->read(key, [&, name](const KeyringReply &reply) {
            if (reply.kind == KeyringReply::Done)
                secrets.insert(name, reply.password);
            if (--pendingKeyringReadCount == 0)
                loop.quit();
        });
    }
    QTimer::singleShot(1s, &loop, [&context] {
        if (context.isAtTerminal())
            context.printMessage(Text::tr("Waiting for the keyring. You may have to unlock it."));
    });
    if (pendingKeyringReadCount > 0)
        loop.exec();
}

} // namespace

std::optional<QString> promptForPassword(const QString &name, const CommandContext &context)
{
    if (!context.isAtTerminal())
        return std::nullopt;
    context.streams.err << name.toStdString() << ": " << std::flush;
    std::string line;
    const TerminalEchoBlocker echoBlocker;
    const bool wasLineRead = bool(std::getline(context.streams.in, line));
    context.streams.err << '\n';
    return wasLineRead ? std::optional(QString::fromStdString(line)) : std::nullopt;
}

namespace {

/// Returns whether to prompt the user for an optional password. Returns false for the password of
/// an Oracle schema, because a schema usually shares the password of its database connection.
bool shouldPromptFor(const QString &name, const ClusterPlan &plan)
{
    if (isSignInPassword(name))
        return false;
    return std::ranges::none_of(sharedDatabases(), [&](const SharedDatabase &sharedDatabase) {
        return databasePasswordName(sharedDatabase.key) == name &&
               plan.connectionOf(plan.databases.*sharedDatabase.member).type->usesUserAsDatabase;
    });
}

Error missingPasswordError(const QString &name)
{
    const char *environmentVariable = name == kDatabasePasswordName ? kDatabasePasswordVariable
                                      : name == kSvnPasswordName    ? kSvnPasswordVariable
                                                                    : nullptr;
    if (environmentVariable == nullptr)
        return {Text::tr("%1 is missing. Enter it when prompted, or use --secrets FILE").arg(name)};
    return {Text::tr("%1 is missing. Enter it when prompted, or use --secrets FILE or %2")
                .arg(name, QLatin1StringView(environmentVariable))};
}

} // namespace

Result<Secrets> readSecrets(const QString &secretsFile, const QStringList &requiredNames,
                            const ClusterPlan &plan, const CommandContext &context,
                            const QStringList &optionalPasswordNames)
{
    Secrets secrets;
    if (!secretsFile.isEmpty()) {
        const Result<> readResult = readSecretsFile(secretsFile, secrets);
        if (!readResult)
            return tl::unexpected(readResult.error());
    }
    secrets.removeIf([&](Secrets::iterator secret) {
        return isSignInPassword(secret.key()) &&
               !(requiredNames + optionalPasswordNames).contains(secret.key());
    });
    const QString databasePasswordAlias = u"connections.%1.password"_s.arg(plan.connection().name);
    if (secrets.contains(databasePasswordAlias) && !secrets.contains(kDatabasePasswordName))
        secrets.insert(kDatabasePasswordName, secrets.take(databasePasswordAlias));
    for (const auto &[name, password] : context.streams.environment.asKeyValueRange()) {
        if ((requiredNames + optionalPasswordNames).contains(name) && !secrets.contains(name))
            secrets.insert(name, password);
    }
    if (context.streams.keyring != nullptr)
        readFromKeyring(requiredNames + optionalPasswordNames, plan, context, secrets);
    for (const QString &name : requiredNames) {
        if (secrets.contains(name))
            continue;
        const std::optional<QString> value = promptForPassword(name, context);
        if (!value)
            return tl::unexpected(missingPasswordError(name));
        secrets.insert(name, *value);
    }
    for (const QString &name : optionalPasswordNames) {
        if (secrets.contains(name) || !shouldPromptFor(name, plan))
            continue;
        const QString question = Text::tr("%1 (press Enter to keep the current one)").arg(name);
        if (const QString value = promptForPassword(question, context).value_or(QString());
            !value.isEmpty())
            secrets.insert(name, value);
    }
    return secrets;
}

Result<QString> readSshPassword(const ClusterPlan &plan, const CommandContext &context)
{
    return readSecrets(context.text(u"--secrets"_s), {}, plan, context, {kSshPasswordName})
        .map([](const Secrets &secrets) { return secrets.value(kSshPasswordName); });
}

bool loadSecrets(ClusterWork &work, const QStringList &requiredNames, CommandContext &context,
                 const QStringList &optionalPasswordNames)
{
    const Result<Secrets> secrets = readSecrets(context.text(u"--secrets"_s), requiredNames,
                                                work.plan, context, optionalPasswordNames);
    if (secrets)
        work.secrets = *secrets;
    else
        context.reportError(ExitUsage, secrets.error());
    work.secrets.remove(kSshPasswordName);
    return secrets.has_value();
}

bool loadPlanSecrets(ClusterWork &work, bool arePasswordsOptional, CommandContext &context)
{
    const QStringList requiredPasswordNames = missingSecrets(work.plan, {});
    return arePasswordsOptional
               ? loadSecrets(work, {}, context,
                             requiredPasswordNames + optionalSecretNames(work.plan))
               : loadSecrets(work, requiredPasswordNames, context, optionalSecretNames(work.plan));
}

} // namespace das
