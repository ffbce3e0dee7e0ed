#include "document/ciphertext.h"

#include "document/propertiesedit.h"
#include "support/text.h"

namespace das {

namespace {

/// Returns the value stored under `alias`, including any brackets, or an empty string.
QString rawValueForAlias(const SourceText &source, const QString &alias)
{
    QString rawValue;
    for (const Property &property : parseProperties(source)) {
        if (property.key == alias)
            rawValue = property.value;
    }
    return rawValue;
}

/// Fails if the password is empty or contains "]", because ciphertool.sh cannot encrypt it.
/// Passwords are stored as alias=[password]. The tool stops reading at the first "]", and treats
/// "[]" as a request to prompt for the password (facts: vault, ciphertool.sh).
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
    EditOp opWithBracketedPassword = op;
    opWithBracketedPassword.value = u'[' + op.value + u']';
    return planPropertiesEdit(source, opWithBracketedPassword);
}

Result<QString> currentCipherText(const SourceText &source, const EditOp &op)
{
    const QString rawValue = rawValueForAlias(source, op.location);
    const qsizetype openingBracketIndex = rawValue.indexOf(u'[');
    const qsizetype closingBracketIndex = rawValue.indexOf(u']', openingBracketIndex + 1);
    return openingBracketIndex < 0 || closingBracketIndex < 0
               ? rawValue
               : rawValue.sliced(openingBracketIndex + 1,
                                 closingBracketIndex - openingBracketIndex - 1);
}

bool isEncrypted(const SourceText &source, const QString &alias)
{
    const QString rawValue = rawValueForAlias(source, alias);
    return !rawValue.isEmpty() && !rawValue.contains(u'[');
}

bool isEncrypted(const SourceText &source)
{
    return std::ranges::any_of(parseProperties(source), [&source](const Property &property) {
        return isEncrypted(source, property.key);
    });
}

} // namespace das
