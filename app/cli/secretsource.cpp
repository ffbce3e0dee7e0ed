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
class NoEcho {
public:
    NoEcho()
    {
        m_isTerminal = tcgetattr(STDIN_FILENO, &m_savedSettings) == 0;
        termios noEchoSettings = m_savedSettings;
        noEchoSettings.c_lflag &= ~tcflag_t(ECHO);
        if (m_isTerminal)
            tcsetattr(STDIN_FILENO, TCSAFLUSH, &noEchoSettings);
    }
    ~NoEcho()
    {
        if (m_isTerminal)
            tcsetattr(STDIN_FILENO, TCSAFLUSH, &m_savedSettings);
    }
    Q_DISABLE_COPY_MOVE(NoEcho)

private:
    termios m_savedSettings{};
    bool m_isTerminal = false;
};

/// Returns whether `key` is a password name from plan/secrets.h, or has the form
/// "connections.NAME.password" or "databases.PURPOSE.password".
bool isPasswordName(const QString &key)
{
    const bool hasKnownPrefix =
        key.startsWith("connections."_L1) || key.startsWith("databases."_L1);
    return key == kDatabasePasswordName || key == kSvnPasswordName ||
           (hasKnownPrefix && key.endsWith(".password"_L1) && key.count(u'.') >= 2);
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
    const Result<JsonNode> tree = parseJson(*bytes, path);
    if (!tree)
        return tl::unexpected(tree.error());
    if (tree->kind != JsonNode::Kind::Object)
        return fail(Text::tr("must be a JSON object: {...}"), path, tree->line);
    for (const JsonMember &entry : tree->members) {
        if (!isPasswordName(entry.key))
            return fail(
                Text::tr("unknown key; use %1 and %2").arg(kDatabasePasswordName, kSvnPasswordName),
                path, entry.line);
        if (entry.value.kind != JsonNode::Kind::Text)
            return fail(Text::tr("%1: must be text in quotes").arg(entry.key), path, entry.line);
        if (secrets.contains(entry.key))
            return fail(Text::tr("%1: duplicate key").arg(entry.key), path, entry.line);
        secrets.insert(entry.key, entry.value.text);
    }
    return {};
}

/// Looks up in the keyring each password in `names` that `secrets` does not contain yet. All
/// requests are sent together, so that a locked keyring prompts the user only once.
void readFromKeyring(const QStringList &names, const ClusterPlan &plan,
                     const CommandContext &context, Secrets &secrets)
{
    QEventLoop loop;
    int pendingCount = 0;
    for (const QString &name : names) {
        const QString key = keyringKey(plan, name);
        if (secrets.contains(name) || key.isEmpty())
            continue;
        ++pendingCount;
        context.streams.keyring->read(key, [&, name](const KeyringReply &reply) {
            if (reply.kind == KeyringReply::Done)
                secrets.insert(name, reply.password);
            if (--pendingCount == 0)
                loop.quit();
        });
    }
    QTimer::singleShot(1s, &loop, [&context] {
        if (context.isAtTerminal())
            context.message(Text::tr("Waiting for the keyring. You may have to unlock it."));
    });
    if (pendingCount > 0)
        loop.exec();
}

} // namespace

std::optional<QString> promptForPassword(const QString &name, const CommandContext &context)
{
    if (!context.isAtTerminal())
        return std::nullopt;
    context.streams.err << name.toStdString() << ": " << std::flush;
    std::string line;
    const NoEcho noEcho;
    const bool isRead = bool(std::getline(context.streams.in, line));
    context.streams.err << '\n';
    return isRead ? std::optional(QString::fromStdString(line)) : std::nullopt;
}

namespace {

/// Returns whether to prompt for the optional password `name`. Returns false for a database on a
/// server such as Oracle, where each database is a user (schema), because those users usually all
/// have the same password.
bool shouldPromptFor(const QString &name, const ClusterPlan &plan)
{
    return std::ranges::none_of(sharedDatabases(), [&](const SharedDatabase &shared) {
        return databasePasswordName(shared.key) == name &&
               plan.connectionOf(plan.databases.*shared.member).type->usesUserAsDatabase;
    });
}

Error missingPasswordError(const QString &name)
{
    const char *variable = name == kDatabasePasswordName ? kDatabasePasswordVariable
                           : name == kSvnPasswordName    ? kSvnPasswordVariable
                                                         : nullptr;
    if (variable == nullptr)
        return {Text::tr("%1 is missing. Enter it when prompted, or use --secrets FILE").arg(name)};
    return {Text::tr("%1 is missing. Enter it when prompted, or use --secrets FILE or %2")
                .arg(name, QLatin1StringView(variable))};
}

} // namespace

Result<Secrets> readSecrets(const QString &secretsFile, const QStringList &needed,
                            const ClusterPlan &plan, const CommandContext &context,
                            const QStringList &optional)
{
    Secrets secrets;
    if (!secretsFile.isEmpty()) {
        const Result<> read = readSecretsFile(secretsFile, secrets);
        if (!read)
            return tl::unexpected(read.error());
    }
    const QString firstConnectionKey = u"connections.%1.password"_s.arg(plan.connection().name);
    if (secrets.contains(firstConnectionKey) && !secrets.contains(kDatabasePasswordName))
        secrets.insert(kDatabasePasswordName, secrets.take(firstConnectionKey));
    for (const auto &[name, password] : context.streams.environment.asKeyValueRange()) {
        if ((needed + optional).contains(name) && !secrets.contains(name))
            secrets.insert(name, password);
    }
    if (context.streams.keyring != nullptr)
        readFromKeyring(needed + optional, plan, context, secrets);
    for (const QString &name : needed) {
        if (secrets.contains(name))
            continue;
        const std::optional<QString> value = promptForPassword(name, context);
        if (!value)
            return tl::unexpected(missingPasswordError(name));
        secrets.insert(name, *value);
    }
    for (const QString &name : optional) {
        if (secrets.contains(name) || !shouldPromptFor(name, plan))
            continue;
        const QString question = Text::tr("%1 (press Enter to keep the current one)").arg(name);
        if (const QString value = promptForPassword(question, context).value_or(QString());
            !value.isEmpty())
            secrets.insert(name, value);
    }
    return secrets;
}

bool addSecrets(ClusterWork &work, const QStringList &needed, CommandContext &context,
                const QStringList &optional)
{
    const Result<Secrets> secrets =
        readSecrets(context.text(u"--secrets"_s), needed, work.plan, context, optional);
    if (secrets)
        work.secrets = *secrets;
    else
        context.stop(ExitUsage, secrets.error());
    return secrets.has_value();
}

bool addPlanSecrets(ClusterWork &work, bool areOptional, CommandContext &context)
{
    const QStringList requiredNames = missingSecrets(work.plan, {});
    return areOptional
               ? addSecrets(work, {}, context, requiredNames + optionalSecretNames(work.plan))
               : addSecrets(work, requiredNames, context, optionalSecretNames(work.plan));
}

} // namespace das
