// Fuzzes the parsers for the responses of a MySQL server: its greeting, its version and the output
// of SHOW GRANTS.
#include "fuzz.h"
#include "setup/services/mysql/mysqlgrants.h"
#include "setup/services/mysql/mysqlgreeting.h"
#include "setup/services/mysql/mysqltls.h"

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QByteArray bytes = fuzz::bytesOf(data, size);
    parseGreetingBodyLength(bytes.left(4));
    if (const Result<MySqlGreeting> greeting = parseGreeting(bytes)) {
        fuzz::require(greeting->versionText.size() <= bytes.size() &&
                          greeting->authPlugin.size() <= bytes.size(),
                      u"a greeting is not longer than the input"_s);
    }
    const QString text = QString::fromUtf8(bytes);
    mySqlVersion(text);
    mySqlTlsMode(text);
    const QStringList lines = text.split(u'\n');
    const QList<MySqlGrant> grants = parseGrants(lines);
    for (const GrantMatchRules rules :
         {GrantMatchRules{}, GrantMatchRules{true, false}, GrantMatchRules{false, true}}) {
        const QStringList missing =
            missingPrivileges(grants, lines.last(), requiredTablePrivileges(), rules);
        fuzz::require(missing.size() <= requiredTablePrivileges().size(),
                      u"only required privileges are reported as missing"_s);
    }
    return 0;
}
