#include "plan/secrets.h"

namespace das {

Secrets secretsFromEnvironment()
{
    Secrets secrets{{kDatabasePasswordName, qEnvironmentVariable(kDatabasePasswordVariable)},
                    {kSvnPasswordName, qEnvironmentVariable(kSvnPasswordVariable)}};
    // CI systems define an empty variable for a secret that is not set, so empty means missing.
    secrets.removeIf([](Secrets::iterator secret) { return secret->isEmpty(); });
    return secrets;
}

void clearPasswordVariables()
{
    qunsetenv(kDatabasePasswordVariable);
    qunsetenv(kSvnPasswordVariable);
}

} // namespace das
