#include "plan/secrets.h"

namespace das {

Secrets secretsOfEnvironment()
{
    Secrets secrets{{kDatabasePasswordName, qEnvironmentVariable(kDatabasePasswordVariable)},
                    {kSvnPasswordName, qEnvironmentVariable(kSvnPasswordVariable)}};
    // CI systems give an empty variable where a secret is not set.
    secrets.removeIf([](Secrets::iterator secret) { return secret->isEmpty(); });
    return secrets;
}

void clearEnvironment()
{
    qunsetenv(kDatabasePasswordVariable);
    qunsetenv(kSvnPasswordVariable);
}

} // namespace das
