#include "plan/secrets.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

struct PasswordVariable {
    QLatin1StringView passwordName;
    const char *variable;
};
constexpr std::array kPasswordVariables{
    PasswordVariable{kDatabasePasswordName, kDatabasePasswordVariable},
    PasswordVariable{kSvnPasswordName, kSvnPasswordVariable},
    PasswordVariable{kAdminPasswordName, kAdminPasswordVariable},
    PasswordVariable{kKeystorePasswordName, kKeystorePasswordVariable}};

} // namespace

const char *passwordVariable(const QString &name)
{
    const auto *found =
        std::ranges::find(kPasswordVariables, name, &PasswordVariable::passwordName);
    return found == kPasswordVariables.end() ? nullptr : found->variable;
}

Secrets secretsFromEnvironment()
{
    Secrets secrets;
    for (const auto &[name, variable] : kPasswordVariables) {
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
    for (const PasswordVariable &password : kPasswordVariables)
        qunsetenv(password.variable);
}

} // namespace das
