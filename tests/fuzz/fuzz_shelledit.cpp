// Fuzzes the editor that sets the variables of a shell script and the options of its java command.
#include "base/document/shelledit.h"

#include "editinput.h"
#include "fuzz.h"

#include <QRegularExpression>

using namespace das;
using namespace Qt::StringLiterals;

namespace {

/// Returns the names that an edit with `verb` can address: the script's variables or Java options.
QStringList variableOrOptionNames(const SourceText &source, EditVerb verb)
{
    static const QRegularExpression variable(u"(?:^|\\n)((?:export )?[A-Za-z_][A-Za-z0-9_]*)="_s);
    static const QRegularExpression option(u"(-D[A-Za-z0-9_.-]+)"_s);
    QStringList names;
    auto matches =
        (verb == EditVerb::Set ? variable : option).globalMatch(source.text().toString());
    while (matches.hasNext())
        names.append(matches.next().captured(1));
    return names;
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    FuzzedDataProvider input(data, size);
    EditOp op;
    op.verb = fuzz::takeChoice(input, 2) == 0 ? EditVerb::Set : EditVerb::JavaOption;
    const qsizetype nameIndex = fuzz::takeChoice(input, 16);
    op.value = fuzz::takeValue(input);
    op.location = fuzz::takeName(input);
    const auto source = fuzz::takeFile(input, DocumentKind::Shell);
    if (!source)
        return 0;
    const QStringList names = variableOrOptionNames(*source, op.verb);
    if (nameIndex < names.size())
        op.location = names[nameIndex];
    const Result<SourceText> edited = fuzz::applyAndVerifyEdit(DocumentKind::Shell, *source, op);
    static const QRegularExpression quote(u"[\"'`$\\\\]"_s);
    fuzz::require(edited || !edited.error().message.contains("leave open"_L1) ||
                      source->text().toString().contains(quote),
                  u"a script without quotes is never refused for ambiguous quoting"_s);
    return 0;
}
