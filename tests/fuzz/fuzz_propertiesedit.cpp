// Fuzzes the editor that sets and uncomments the keys of a properties file.
#include "base/document/propertiesedit.h"

#include "editinput.h"
#include "fuzz.h"

using namespace das;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    FuzzedDataProvider input(data, size);
    EditOp op;
    op.verb = fuzz::takeChoice(input, 2) == 0 ? EditVerb::Set : EditVerb::Uncomment;
    const qsizetype entryIndex = fuzz::takeChoice(input, 32);
    op.value = fuzz::takeValue(input);
    op.location = fuzz::takeName(input);
    const auto source = fuzz::takeFile(input, DocumentKind::Properties);
    if (!source)
        return 0;
    const QList<Property> entries = parseProperties(*source);
    if (entryIndex < entries.size())
        op.location = entries[entryIndex].key;
    // The result is ignored, because the editor may refuse a random edit. If the editor produces a
    // wrong file, applyAndVerifyEdit() aborts the program.
    std::ignore = fuzz::applyAndVerifyEdit(DocumentKind::Properties, *source, op);
    return 0;
}
