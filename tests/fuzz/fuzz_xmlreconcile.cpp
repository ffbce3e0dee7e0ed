// Fuzzes the XML edits that insert fragments: they ensure that an element exists, or replace all
// children of an element.
#include "base/document/xmlfragment.h"
#include "editinput.h"
#include "fuzz.h"
#include "support/editlaws.h"

using namespace das;
using namespace Qt::StringLiterals;

namespace {

/// Returns the XPath step that selects the root element of the XML `fragment`, such as "member".
/// With `matchesByAttribute`, the step includes the element's first attribute: "member[@id='1']".
XmlStep pathStepForRootElement(const QString &fragment, bool matchesByAttribute)
{
    const Result<XmlFile> parsedFragment = parseFragment(fragment, u"file"_s);
    if (!parsedFragment)
        return {u"broken"_s, {}};
    const XmlElement &root = parsedFragment->index.element(0);
    XmlStep step{root.name, {}};
    if (matchesByAttribute && !root.attributes.isEmpty() &&
        !root.attributes.first().value.contains(u'"'))
        step.predicates.append({XmlPredicate::TestedPart::Attribute, root.attributes.first().name,
                                root.attributes.first().value});
    return step;
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    FuzzedDataProvider input(data, size);
    EditOp op;
    op.verb = fuzz::takeChoice(input, 2) == 0 ? EditVerb::Ensure : EditVerb::SetChildren;
    const qsizetype element = fuzz::takeChoice(input, 256);
    const bool matchesByAttribute = fuzz::takeChoice(input, 2) == 1;
    const qsizetype sibling = fuzz::takeChoice(input, 8);
    const QString fragment = fuzz::takeValue(input);
    for (qsizetype count = fuzz::takeChoice(input, 4); count > 0; --count)
        op.items.append(fuzz::takeValue(input));
    const auto source = fuzz::takeFile(input, DocumentKind::Xml);
    if (!source)
        return 0;
    const Result<XmlIndex> index = XmlIndex::build(*source);
    const int id = int(element % index->elements().size());
    XmlPath path = test::withoutChildPredicates(test::xmlPathToElement(*index, id));
    if (op.verb == EditVerb::Ensure) {
        op.value = fragment;
        path.steps.append(pathStepForRootElement(fragment, matchesByAttribute));
        if (const auto &children = index->element(id).children; sibling < children.size())
            op.precedingSiblingPath = test::xmlPathToElement(*index, children[sibling]).text();
    }
    op.location = path.text();
    // The result is ignored, because the editor may refuse a random edit. If the editor produces a
    // wrong file, applyAndVerifyEdit() aborts the program.
    std::ignore = fuzz::applyAndVerifyEdit(DocumentKind::Xml, *source, op);
    return 0;
}
