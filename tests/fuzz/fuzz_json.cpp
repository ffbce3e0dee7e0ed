// Fuzzes the JSON parser that reads plans and password files.
#include "base/plan/jsontree.h"
#include "fuzz.h"

#include <algorithm>

using namespace das;
using namespace Qt::StringLiterals;

namespace {

bool hasValidLineNumbers(const JsonNode &node, int lineCount)
{
    const auto isValid = [lineCount](const JsonNode &child) {
        return hasValidLineNumbers(child, lineCount);
    };
    return node.line >= 1 && node.line <= lineCount && std::ranges::all_of(node.items, isValid) &&
           std::ranges::all_of(node.members, isValid, &JsonMember::value);
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QByteArray bytes = fuzz::bytesOf(data, size);
    const Result<JsonNode> tree = parseJson(bytes, u"file"_s);
    const int lineCount = int(bytes.count('\n')) + 1;
    if (!tree) {
        fuzz::require(tree.error().line <= lineCount, u"the line of an error is within the file"_s);
        return 0;
    }
    fuzz::require(hasValidLineNumbers(*tree, lineCount),
                  u"the line of a value is within the file"_s);
    fuzz::require(tree->toJsonValue() == tree->toJsonValue(), u"a value is equal to itself"_s);
    return 0;
}
