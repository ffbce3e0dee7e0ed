#include "document/ciphertext.h"

#include "document/propertiesedit.h"
#include "support/text.h"

namespace das {

namespace {

/// Returns the value stored under `alias`, including any brackets, or an empty string.
QString storedPasswordEntry(const SourceText &source, const QString &alias)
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
Result<> checkPasswordIsEncryptable(const SourceText &source, const EditOp &op)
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
    if (const Result<> passwordCheck = checkPasswordIsEncryptable(source, op); !passwordCheck)
        return tl::unexpected(passwordCheck.error());
    EditOp bracketedOp = op;
    bracketedOp.value = u'[' + op.value + u']';
    return planPropertiesEdit(source, bracketedOp);
}

Result<QString> currentCipherText(const SourceText &source, const EditOp &op)
{
    const QString text = storedPasswordEntry(source, op.location);
    const qsizetype openingBracket = text.indexOf(u'[');
    const qsizetype closingBracket = text.indexOf(u']', openingBracket + 1);
    return openingBracket < 0 || closingBracket < 0
               ? text
               : text.sliced(openingBracket + 1, closingBracket - openingBracket - 1);
}

bool isEncrypted(const SourceText &source, const QString &alias)
{
    const QString text = storedPasswordEntry(source, alias);
    return !text.isEmpty() && !text.contains(u'[');
}

bool isEncrypted(const SourceText &source)
{
    return std::ranges::any_of(propertiesOf(source), [&source](const Property &entry) {
        return isEncrypted(source, entry.key);
    });
}

} // namespace das
