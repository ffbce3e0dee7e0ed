// Fuzzes the parser for the first response of a PostgreSQL server.
#include "fuzz.h"
#include "setup/services/postgresql/postgressignin.h"

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QByteArray bytes = fuzz::bytesOf(data, size);
    const qsizetype length = postgresBodyLength(bytes.left(kPostgresHeaderSize));
    const Result<PostgresGreeting> greeting = parsePostgresGreeting(bytes);
    fuzz::require(!greeting || length == bytes.size() - kPostgresHeaderSize,
                  u"only a complete response is accepted"_s);
    fuzz::require(!greeting || greeting->refusalReason.size() <= bytes.size(),
                  u"a refusal is not longer than the input"_s);
    return 0;
}
