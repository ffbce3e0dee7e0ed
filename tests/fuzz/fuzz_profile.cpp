// Fuzzes the reader for product profiles. A profile can include other files, called parts. If the
// input has a line "---", the text after it serves as an includable file named "other".
#include "base/profile/profilereader.h"
#include "fuzz.h"

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QByteArray bytes = fuzz::bytesOf(data, size);
    const qsizetype separatorOffset = bytes.indexOf("\n---\n");
    const QByteArray includableFileContent =
        separatorOffset < 0 ? QByteArray() : bytes.mid(separatorOffset + 5);
    const auto readIncludedFile =
        [&includableFileContent](const QString &name) -> Result<QByteArray> {
        if (name != "other"_L1)
            return fail(u"there is no part "_s + name);
        return includableFileContent;
    };
    const Result<ProductProfile> profile =
        readProfile(bytes.left(separatorOffset), u"file"_s, readIncludedFile);
    fuzz::require(profile || !profile.error().message.isEmpty(), u"an error says what is wrong"_s);
    return 0;
}
