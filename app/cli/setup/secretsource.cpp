#include "cli/setup/secretsource.h"

#include "base/pack/keystore.h"
#include "base/plan/closestword.h"
#include "base/plan/databases.h"
#include "base/plan/planjson.h"
#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "keyring/keyring.h"
#include "keyring/keyringkeys.h"
#include "keyring/passwordstore.h"
#include "setup/change/planapplier.h"

#include <QEventLoop>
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

/// Returns true for the SSH, administrator, keystore and cluster passwords. readSecrets() returns
/// these passwords only if its caller lists them. It prompts for them only if they are listed as
/// required.
bool isPasswordLoadedOnDemand(const QString &name)
{
    return name == kSshPasswordName || name == kAdminPasswordName ||
           name == kKeystorePasswordName || name == kClusterPasswordName;
}

/// Returns whether to prompt the user for an optional password. Returns false for the password of
/// an Oracle schema, because a schema usually shares the password of its database connection.
bool shouldPromptForPassword(const QString &name, const ClusterPlan &plan)
{
    if (isPasswordLoadedOnDemand(name))
        return false;
    return std::ranges::none_of(sharedDatabases(), [&](const SharedDatabase &sharedDatabase) {
        return databasePasswordName(sharedDatabase.key) == name &&
               plan.connectionForDatabase(plan.databases.*sharedDatabase.member)
                   .type->usesUserSchemasAsDatabases;
    });
}

Error missingPasswordError(const QString &name)
{
    const char *environmentVariable = environmentVariableForPassword(name);
    if (environmentVariable == nullptr)
        return {Text::tr("%1 is missing. Use --secrets FILE, or enter it when this command runs in "
                         "a terminal")
                    .arg(name)};
    return {Text::tr("%1 is missing. Use --secrets FILE or %2, or enter it when this command runs "
                     "in a terminal")
                .arg(name, QLatin1StringView(environmentVariable))};
}

/// Fails if `secrets` has a database password under nearly the name of one that it lacks. That
/// database would silently get the password of its connection.
Result<> checkPasswordNames(const Secrets &secrets, const QString &file, const ClusterPlan &plan)
{
    constexpr qsizetype kMaxTypingMistakes = 2;
    const QStringList usedNames = databasePasswordNames(plan) + perDatabasePasswordNames(plan);
    for (const QString &name : secrets.keys()) {
        const auto meant = std::ranges::find_if(usedNames, [&](const QString &used) {
            return !secrets.contains(used) && editDistance(name, used) <= kMaxTypingMistakes;
        });
        if (!usedNames.contains(name) && meant != usedNames.end())
            return fail(Text::tr("The plan has no password %1. Did you mean %2?").arg(name, *meant),
                        file);
    }
    return {};
}

/// Returns the passwords that the user has passed to the command: those in `secretsFile`, and the
/// other ones of `names` from the environment.
Result<Secrets> readPassedSecrets(const QString &secretsFile, const QStringList &names,
                                  const ClusterPlan &plan, const CommandContext &context)
{
    Result<Secrets> secrets = secretsFile.isEmpty() ? Secrets() : readSecretsFile(secretsFile);
    if (!secrets)
        return secrets;
    secrets->removeIf([&names](Secrets::iterator secret) {
        return isPasswordLoadedOnDemand(secret.key()) && !names.contains(secret.key());
    });
    const QString connectionKey = u"connections.%1.password"_s.arg(plan.connection().name);
    if (secrets->contains(connectionKey) && !secrets->contains(kDatabasePasswordName))
        secrets->insert(kDatabasePasswordName, secrets->take(connectionKey));
    if (const Result<> checked = checkPasswordNames(*secrets, secretsFile, plan); !checked)
        return std::unexpected(checked.error());
    for (const QString &name : names) {
        if (!secrets->contains(name) && context.streams.environment.contains(name))
            secrets->insert(name, context.streams.environment.value(name));
    }
    return secrets;
}

/// Returns `secrets` with the other passwords of `names` that this computer remembers, in the file
/// beside the plan or in the keyring. All requests are sent together, so that a locked keyring
/// prompts the user only once.
Result<Secrets> withRememberedSecrets(Secrets secrets, const QStringList &names,
                                      const ClusterPlan &plan, const CommandContext &context)
{
    Keyring *const keyring = context.streams.keyring;
    std::optional<Error> error;
    QEventLoop loop;
    int pendingCount = 0;
    const auto receive = [&](const QString &name, bool isFound, const QString &password) {
        if (isFound)
            secrets.insert(name, password);
        if (--pendingCount == 0)
            loop.quit();
    };
    for (const QString &name : names) {
        if (secrets.contains(name))
            continue;
        if (generatedPasswordNames(plan).contains(name)) {
            ++pendingCount;
            PasswordStore(context.planFile(), keyring)
                .find(name, [&, name](const Result<SavedPassword> &saved) {
                    if (!saved)
                        error = saved.error();
                    receive(name, saved && saved->exists(),
                            saved.value_or(SavedPassword()).password);
                });
        } else if (const QString key = keyringKey(plan, name);
                   keyring != nullptr && !key.isEmpty()) {
            ++pendingCount;
            keyring->read(key, [&, name](const KeyringReply &reply) {
                receive(name, reply.kind == KeyringReply::Done, reply.password);
            });
        }
    }
    QTimer::singleShot(1s, &loop, [&context] {
        if (context.isInteractive())
            context.printMessage(Text::tr("Waiting for the keyring. You may have to unlock it."));
    });
    if (pendingCount > 0)
        loop.exec();
    if (error)
        return std::unexpected(*error);
    return secrets;
}

/// Stores `secrets` in `input`, or reports their error and returns false.
bool storeOrReport(const Result<Secrets> &secrets, DeploymentInput &input, CommandContext &context)
{
    if (secrets)
        input.secrets = *secrets;
    else
        context.reportError(ExitUsage, secrets.error());
    return secrets.has_value();
}

/// Returns the names of the database passwords other than that of the first connection.
QStringList passwordNamesOfFurtherUsers(const ClusterPlan &plan)
{
    return databasePasswordNames(plan).sliced(1) + perDatabasePasswordNames(plan);
}

/// Obtains the administrator's password or the cluster password when none is stored. For a new
/// cluster, generates it. If the cluster already has one, or if the other nodes may get theirs on
/// another computer, prompts the user for it, and fails if none is entered.
Result<QString> obtainSharedPassword(const QString &name, const ClusterPlan &plan,
                                     bool isFirstPassword, const CommandContext &context)
{
    if (isFirstPassword && selectsAllNodes(plan, context))
        return generateAndSavePassword(name, context).transform([&](const QString &password) {
            recordInPlanFile({name}, false, context);
            return password;
        });
    if (const std::optional<QString> password = promptForPassword(name, context))
        return *password;
    const QLatin1StringView variable(environmentVariableForPassword(name));
    if (isFirstPassword)
        return fail(
            Text::tr("Choose a value for %1, and pass it for each node with --secrets FILE or %2. "
                     "With --node, none is generated, because all nodes need the same one")
                .arg(name, variable));
    return fail(
        Text::tr(
            "%1 is missing, and the cluster has one already. Ask whoever has created it, and use "
            "--secrets FILE or %3, or restore %2. For a new cluster, make its plan with the option "
            "--like of the command sample")
            .arg(name, secretsFilePathForPlan(context.planFile()), variable));
}

/// Returns false unless the plan's keystore is on this computer, and `password` may be its own.
bool mayOpenKeystore(const ClusterPlan &plan, const QString &password)
{
    const Result<QByteArray> keystore = readRegularFile(plan.security.keystore);
    return keystore && (isPkcs12(*keystore) || isJksPasswordCorrect(*keystore, password));
}

/// Replaces the saved password `name` where it is saved. Returns the sentence that reports it.
Result<QString> replaceSavedPassword(const QString &name, const QString &password,
                                     const CommandContext &context)
{
    std::optional<Result<SavedPassword>> saved;
    QEventLoop loop;
    PasswordStore(context.planFile(), context.streams.keyring)
        .save(name, password, [&](const Result<SavedPassword> &result) {
            saved = result;
            loop.quit();
        });
    while (!saved)
        loop.exec();
    return saved->transform([&](const SavedPassword &result) {
        if (result.place == SavedPassword::Place::Keyring)
            return Text::tr("The %1 that you have passed is now the one that is saved in the "
                            "keyring. The previous one is kept there with its date.")
                .arg(name);
        return Text::tr("The %1 that you have passed is now the one that is saved in %2. The "
                        "previous one is kept with its date.")
            .arg(name, secretsFilePathForPlan(context.planFile()));
    });
}

} // namespace

std::optional<QString> promptForPassword(const QString &name, const CommandContext &context)
{
    if (!context.isInteractive())
        return std::nullopt;
    // Turn the echo off before the prompt appears, because that discards all pending input.
    const TerminalEchoBlocker echoBlocker;
    context.streams.err << name.toStdString() << ": " << std::flush;
    std::string line;
    const bool wasLineRead = bool(std::getline(context.streams.in, line));
    context.streams.err << '\n';
    return wasLineRead ? std::optional(QString::fromStdString(line)) : std::nullopt;
}

Result<Secrets> readSecrets(const QString &secretsFile, const QStringList &requiredNames,
                            const ClusterPlan &plan, const CommandContext &context,
                            const QStringList &optionalPasswordNames)
{
    const QStringList names = requiredNames + optionalPasswordNames;
    Result<Secrets> secrets =
        readPassedSecrets(secretsFile, names, plan, context).and_then([&](const Secrets &passed) {
            return withRememberedSecrets(passed, names, plan, context);
        });
    if (!secrets)
        return secrets;
    for (const QString &name : requiredNames) {
        if (secrets->contains(name))
            continue;
        const std::optional<QString> value = promptForPassword(name, context);
        if (!value)
            return std::unexpected(missingPasswordError(name));
        secrets->insert(name, *value);
    }
    for (const QString &name : optionalPasswordNames) {
        if (secrets->contains(name) || !shouldPromptForPassword(name, plan))
            continue;
        const QString question = Text::tr("%1 (press Enter to keep the current one)").arg(name);
        if (const QString value = promptForPassword(question, context).value_or(QString());
            !value.isEmpty())
            secrets->insert(name, value);
    }
    return secrets;
}

Result<QString> generateAndSavePassword(const QString &name, const CommandContext &context)
{
    const QString password = generatePassword();
    return saveSecretForPlan(context.planFile(), name, password).transform([&] {
        context.printMessage(Text::tr("%1 was generated and saved in %2. Keep this file private, "
                                      "and back it up")
                                 .arg(name, secretsFilePathForPlan(context.planFile())));
        return password;
    });
}

bool selectsAllNodes(const ClusterPlan &plan, const CommandContext &context)
{
    return std::ranges::all_of(
        plan.nodes, [&context](const NodePlan &node) { return context.selectsNode(node.id); });
}

void recordInPlanFile(const QStringList &names, bool hasOutput, const CommandContext &context)
{
    const QString file = context.planFile();
    ClusterPlan stored =
        readRegularFile(file)
            .and_then([&file](const QByteArray &json) { return planFromJson(json, file); })
            .value_or(ClusterPlan());
    const ClusterPlan before = stored;
    const auto record = [&names, hasOutput](ClusterPlan &plan) {
        recordPasswords(plan, names);
        plan.cluster.exists |= hasOutput && !plan.nodes.isEmpty();
    };
    record(stored);
    if (stored == before)
        return;
    const Result<> saved = updatePlanFile(file, record);
    QStringList keys;
    if (stored.security.adminPasswordExists != before.security.adminPasswordExists)
        keys.append(u"security/adminLoginExists"_s);
    if (stored.security.clusterPasswordExists != before.security.clusterPasswordExists)
        keys.append(u"security/clusterLoginExists"_s);
    const bool hasNewPassword = !keys.isEmpty();
    if (stored.cluster.exists != before.cluster.exists)
        keys.append(u"cluster/exists"_s);
    if (!saved)
        context.printMessage(Text::tr("Set %1 in the plan, so that your colleagues do not take the "
                                      "cluster for a new one. "
                                      "The plan could not be saved: %2")
                                 .arg(keys.join(u", "_s), saved.error().text()));
    else if (hasNewPassword && !before.security.adminPasswordExists &&
             !before.security.clusterPasswordExists)
        context.printMessage(Text::tr("The plan now records which passwords exist. Give your "
                                      "colleagues this version, so that they get no second ones."));
}

void replaceSavedPasswords(const DeploymentInput &input, const CommandContext &context)
{
    for (const QString &name : generatedPasswordNames(input.plan)) {
        const QString password = input.secrets.value(name);
        if (!input.newPasswordNames.contains(name) ||
            (name == kKeystorePasswordName && !mayOpenKeystore(input.plan, password)))
            continue;
        const Result<QString> message =
            withRememberedSecrets({}, {name}, input.plan, context)
                .and_then([&](const Secrets &saved) -> Result<QString> {
                    if (saved.value(name, password) == password)
                        return QString();
                    return replaceSavedPassword(name, password, context);
                });
        if (!message)
            context.printMessage(Text::tr("Keep passing %1, because it could not be saved: %2")
                                     .arg(name, message.error().text()));
        else if (!message->isEmpty())
            context.printMessage(*message);
    }
}

Result<QString> readSshPassword(const ClusterPlan &plan, const CommandContext &context)
{
    return readSecrets(context.text(u"--secrets"_s), {}, plan, context, {kSshPasswordName})
        .transform([](const Secrets &secrets) { return secrets.value(kSshPasswordName); });
}

bool loadSecrets(DeploymentInput &input, const QStringList &requiredNames, CommandContext &context,
                 const QStringList &optionalPasswordNames)
{
    const QString file = context.text(u"--secrets"_s);
    return storeOrReport(
        readSecrets(file, requiredNames, input.plan, context, optionalPasswordNames), input,
        context);
}

bool loadAdminPassword(DeploymentInput &input, CommandContext &context)
{
    const bool isLoaded = loadSecrets(input, {}, context, {kAdminPasswordName});
    input.secrets.removeIf(
        [](Secrets::iterator secret) { return secret.key() != kAdminPasswordName; });
    return isLoaded;
}

bool loadStoredSecrets(DeploymentInput &input, CommandContext &context)
{
    QStringList names = missingRequiredPasswordNames(input.plan, {}) +
                        passwordNamesOfFurtherUsers(input.plan) + QStringList(kAdminPasswordName) +
                        generatedPasswordNames(input.plan);
    names.removeDuplicates();
    const Result<Secrets> secrets =
        readPassedSecrets(context.text(u"--secrets"_s), names, input.plan, context)
            .and_then([&](const Secrets &passed) {
                input.newPasswordNames = passed.keys();
                return withRememberedSecrets(passed, names, input.plan, context);
            });
    return storeOrReport(secrets, input, context);
}

Result<Secrets> requestPasswords(const PasswordRequest &request, const DeploymentInput &input,
                                 bool isOffline, const CommandContext &context)
{
    QStringList names = request.names;
    QStringList sharedNames{kAdminPasswordName, kClusterPasswordName};
    sharedNames.removeIf([&names](const QString &name) { return !names.removeOne(name); });
    QStringList optionalNames =
        request.offersFurtherUsers ? passwordNamesOfFurtherUsers(input.plan) : QStringList();
    optionalNames.removeIf([&input](const QString &name) { return input.secrets.contains(name); });
    Result<Secrets> secrets = readSecrets({}, names, input.plan, context, optionalNames);
    if (!secrets)
        return secrets;
    for (const QString &name : std::as_const(sharedNames)) {
        const bool isFirstPassword = request.generatableNames.contains(name);
        const Result<QString> password =
            obtainSharedPassword(name, input.plan, isFirstPassword, context);
        if (!password)
            return std::unexpected(password.error());
        if (name == kAdminPasswordName && isOffline && isFirstPassword)
            context.printMessage(
                Text::tr("This password has no effect if the user database already has an "
                         "administrator. This command does not connect to it, but `das-setup test` "
                         "does"));
        secrets->insert(name, *password);
    }
    return secrets;
}

} // namespace das
