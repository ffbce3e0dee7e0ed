#include "base/plan/secrets.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

struct PasswordEnvironmentVariable {
    QLatin1StringView passwordName;
    const char *variable;
};
constexpr std::array kPasswordEnvironmentVariables{
    PasswordEnvironmentVariable{kDatabasePasswordName, kDatabasePasswordVariable},
    PasswordEnvironmentVariable{kSvnPasswordName, kSvnPasswordVariable},
    PasswordEnvironmentVariable{kAdminPasswordName, kAdminPasswordVariable},
    PasswordEnvironmentVariable{kKeystorePasswordName, kKeystorePasswordVariable},
    PasswordEnvironmentVariable{kClusterPasswordName, kClusterPasswordVariable}};

} // namespace

const char *environmentVariableForPassword(const QString &name)
{
    const auto *found = std::ranges::find(kPasswordEnvironmentVariables, name,
                                          &PasswordEnvironmentVariable::passwordName);
    return found == kPasswordEnvironmentVariables.end() ? nullptr : found->variable;
}

Secrets secretsFromEnvironment()
{
    Secrets secrets;
    for (const auto &[name, variable] : kPasswordEnvironmentVariables) {
        // Ignore an empty environment variable instead of treating it as an empty password.
        // Continuous integration systems pass an empty variable for a secret that was never
        // configured.
        if (!qEnvironmentVariableIsEmpty(variable))
            secrets.insert(name, qEnvironmentVariable(variable));
    }
    return secrets;
}

void clearPasswordVariables()
{
    for (const PasswordEnvironmentVariable &password : kPasswordEnvironmentVariables)
        qunsetenv(password.variable);
}

} // namespace das
