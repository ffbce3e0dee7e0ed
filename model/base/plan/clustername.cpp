#include "base/plan/clustername.h"

#include "base/support/literals.h"
#include "base/support/sha256.h"

#include <algorithm>

namespace das {

QString distinctClusterName(const QString &clusterName)
{
    constexpr qsizetype kHashLength = 6;
    constexpr char16_t kLastAsciiCode = 0x7f;
    const auto isLetterOrNumber = [](QChar c) { return c.isLetterOrNumber(); };
    const auto isLost = [](QChar c) {
        return c.isLetterOrNumber() && c.unicode() > kLastAsciiCode;
    };
    if (clusterName.trimmed().isEmpty() || (std::ranges::any_of(clusterName, isLetterOrNumber) &&
                                            std::ranges::none_of(clusterName, isLost)))
        return clusterName.toLower();
    return u"das%1 %2"_s.arg(sha256HexDigest(clusterName.toUtf8()).first(kHashLength),
                             clusterName.toLower());
}

} // namespace das
