#include "document/ciphertext.h"

#include "document/propertiesedit.h"
#include "support/text.h"

namespace das {

namespace {

/// Returns the value stored under `alias`, including any brackets, or an empty string.
QString storedText(const SourceText &source, const QString &alias)
{
    QString text;
    for (const Property &entry : propertiesOf(source)) {
        if (entry.key == alias)
            text = entry.value;
    }
    return text;
}

/// Fails for a password that ciphertool.sh cannot encrypt. The tool reads only up to the first
/// closing bracket, and prompts for the password if the brackets are empty
/// (facts: vault, ciphertool.sh).
Result<> checkPlainText(const SourceText &source, const EditOp &op)
{
    if (op.value.isEmpty())
        return fail(Text::tr("enter a password for %1: Secure Vault does not support empty ones")
                        .arg(op.location),
                    source.file());
    if (op.value.contains(u']'))
        return fail(Text::tr("choose a password without ] for %1: Secure Vault does not support it")
                        .arg(op.location),
                    source.file());
    return {};
}

} // namespace

Result<QList<TextEdit>> planCipherTextEdit(const SourceText &source, const EditOp &op)
{
    if (isEncrypted(source, op.location))
        return QList<TextEdit>();
    if (const Result<> valid = checkPlainText(source, op); !valid)
        return tl::unexpected(valid.error());
    EditOp bracketed = op;
    bracketed.value = u'[' + op.value + u']';
    return planPropertiesEdit(source, bracketed);
}

Result<QString> currentCipherText(const SourceText &source, const EditOp &op)
{
    const QString text = storedText(source, op.location);
    const qsizetype open = text.indexOf(u'[');
    const qsizetype close = text.indexOf(u']', open + 1);
    return open < 0 || close < 0 ? text : text.sliced(open + 1, close - open - 1);
}

bool isEncrypted(const SourceText &source, const QString &alias)
{
    const QString text = storedText(source, alias);
    return !text.isEmpty() && !text.contains(u'[');
}

bool isEncrypted(const SourceText &source)
{
    return std::ranges::any_of(propertiesOf(source), [&source](const Property &entry) {
        return isEncrypted(source, entry.key);
    });
}

} // namespace das
