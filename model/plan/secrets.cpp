#include "plan/secrets.h"

namespace das {

Secrets secretsFromEnvironment()
{
    Secrets secrets{{kDatabasePasswordName, qEnvironmentVariable(kDatabasePasswordVariable)},
                    {kSvnPasswordName, qEnvironmentVariable(kSvnPasswordVariable)},
                    {kAdminPasswordName, qEnvironmentVariable(kAdminPasswordVariable)}};
    // Treat an empty password as missing, because CI systems pass unset secrets as empty variables.
    secrets.removeIf([](Secrets::iterator secret) { return secret->isEmpty(); });
    return secrets;
}

void clearPasswordVariables()
{
    qunsetenv(kDatabasePasswordVariable);
    qunsetenv(kSvnPasswordVariable);
    qunsetenv(kAdminPasswordVariable);
}

} // namespace das
