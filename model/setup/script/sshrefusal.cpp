#include "setup/script/sshrefusal.h"

#include "base/support/literals.h"
#include "base/support/oneline.h"

namespace das {

QString SshRefusal::text() const
{
    return remedy.isEmpty() ? cause : cause + u". "_s + remedy;
}

QString lastErrorLine(const QString &errorOutput)
{
    constexpr qsizetype kMaxErrorLineLength = 300;
    const QString line = oneLine(errorOutput.trimmed().section(u'\n', -1)).trimmed();
    return line.size() > kMaxErrorLineLength ? line.first(kMaxErrorLineLength) + u"..."_s : line;
}

} // namespace das
