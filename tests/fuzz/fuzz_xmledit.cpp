// Fuzzes the XML editor: sets elements and attributes, and uncomments elements.
#include "editinput.h"
#include "fuzz.h"
#include "support/editlaws.h"

using namespace das;
using namespace Qt::StringLiterals;

namespace {

/// Returns the XML path to edit. `editTargetChoice` selects the target: 1 is the attribute `name`
/// of `element`, 2 is its child `name`, and 3, 4, ... are its existing attributes. Any other number
/// selects `element` itself.
XmlPath choosePathToEdit(const XmlIndex &index, int element, qsizetype editTargetChoice,
                         const QString &name)
{
    XmlPath path = test::xmlPathToElement(index, element);
    const QList<XmlAttribute> &attributes = index.element(element).attributes;
    if (editTargetChoice == 1)
        path.attribute = name;
    else if (editTargetChoice == 2)
        (path = test::withoutChildPredicates(path)).steps.append({name, {}});
    else if (editTargetChoice - 3 < attributes.size() && editTargetChoice >= 3)
        path.attribute = attributes[editTargetChoice - 3].name;
    return path;
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    FuzzedDataProvider input(data, size);
    EditOp op;
    op.verb = fuzz::takeChoice(input, 2) == 0 ? EditVerb::Set : EditVerb::Uncomment;
    const qsizetype element = fuzz::takeChoice(input, 256);
    const qsizetype editTargetChoice = fuzz::takeChoice(input, 8);
    op.value = fuzz::takeValue(input);
    const QString name = fuzz::takeName(input);
    const auto source = fuzz::takeFile(input, DocumentKind::Xml);
    if (!source)
        return 0;
    const Result<XmlIndex> index = XmlIndex::build(*source);
    fuzz::require(index.has_value(), u"a file that decodes has an index"_s);
    const int id = int(element % index->elements().size());
    op.location = choosePathToEdit(*index, id, editTargetChoice, name).text();
    // The result is ignored, because the editor may refuse a random edit. If the editor produces a
    // wrong file, applyAndVerifyEdit() aborts the program.
    std::ignore = fuzz::applyAndVerifyEdit(DocumentKind::Xml, *source, op);
    return 0;
}
